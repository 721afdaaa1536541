package io.stackctl.convert;

import io.stackctl.compose.ComposeDialect;
import io.stackctl.compose.Files;
import io.stackctl.compose.model.ComposeFile;
import io.stackctl.compose.model.FileObject;
import io.stackctl.compose.model.Located;
import io.stackctl.compose.model.Service;
import io.stackctl.diagnostic.Code;
import io.stackctl.diagnostic.Diagnostic;
import io.stackctl.diagnostic.Diagnostics;
import io.stackctl.spec.ConfigSpec;
import io.stackctl.spec.SecretSpec;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.StackSpec;
import io.stackctl.spec.standby.StandbyLeases;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/** Converts a validated compose file to a complete stack spec that is independent of the file. */
public final class StackConverter {
    private final StackScope scope;
    private final ComposeFile file;
    private final Files files;
    private final ComposeDialect dialect;
    private final Diagnostics.Collector diagnostics = new Diagnostics.Collector();

    private StackConverter(String stack, ComposeFile file, Files files, ComposeDialect dialect) {
        this.dialect = dialect;
        this.scope = new StackScope(stack);
        this.file = file;
        this.files = files;
    }

    /**
     * The result of a conversion.
     *
     * @param stack empty if there are errors
     * @param secrets the contents of the stack's own secrets, which are sent alongside the spec
     */
    public record Converted(
            Optional<StackSpec> stack, List<FileContent> secrets, List<FileContent> configs, Diagnostics diagnostics) {
        public Converted {
            secrets = List.copyOf(secrets);
            configs = List.copyOf(configs);
        }
    }

    /**
     * Converts a file that {@code ComposeLoader.load} has validated.
     *
     * @param stack the stack name, which must form a valid name with each key
     * @param files used to read the contents of secrets and configs
     * @param dialect the rules that the file was loaded with; Docker's rules can yield a spec that clusters reject
     */
    public static Converted convert(String stack, ComposeFile file, Files files, ComposeDialect dialect) {
        return new StackConverter(stack, file, files, dialect).convert();
    }

    private Converted convert() {
        NetworkConverter networks = new NetworkConverter(scope, file, dialect);
        file.name().filter(name -> !name.value().equals(scope.stack())).ifPresent(this::warnNameMismatch);
        ObjectNames names = new ObjectNames(scope, diagnostics);
        if (dialect != ComposeDialect.DOCKER_STACK && (file.services().isEmpty() || names.checkStack())) {
            file.services().values().forEach(names::checkService);
            file.networks().values().forEach(names::checkNetwork);
            file.deployedSecrets().values().forEach(names::checkFileObject);
            file.configs().values().forEach(names::checkFileObject);
        }
        List<FileContent> secrets = contents(file.deployedSecrets());
        List<FileContent> configs = contents(file.configs());
        if (diagnostics.hasErrors()) {
            return new Converted(Optional.empty(), List.of(), List.of(), diagnostics.toDiagnostics());
        }
        StackSpec stack = new StackSpec(
                scope.stack(),
                services(networks),
                networks.owned(),
                owned(file.deployedSecrets()).stream().map(this::secret).toList(),
                owned(file.configs()).stream().map(this::config).toList(),
                networks.external(),
                external(file.deployedSecrets()),
                external(file.configs()));
        if (dialect != ComposeDialect.DOCKER_STACK) {
            stack = StandbyLeases.apply(stack);
            StandbyCheck.check(stack, file, diagnostics);
            LimitCheck.check(stack, file, diagnostics);
            TemplateCheck.check(stack, file, diagnostics);
        }
        if (diagnostics.hasErrors()) {
            return new Converted(Optional.empty(), List.of(), List.of(), diagnostics.toDiagnostics());
        }
        return new Converted(Optional.of(stack), secrets, configs, diagnostics.toDiagnostics());
    }

    private void warnNameMismatch(Located<String> name) {
        diagnostics.add(Diagnostic.at(
                        name.span(),
                        Code.OTHER_STACK_NAME,
                        "the file is named `" + name.value() + "` but is used for stack `" + scope.stack() + "`")
                .withLabel("the name on the command line takes precedence"));
    }

    private List<ServiceSpec> services(NetworkConverter networks) {
        ServiceConverter converter = new ServiceConverter(scope, file, networks, dialect, diagnostics);
        return file.services().values().stream()
                .sorted(Comparator.comparing(Service::name))
                .map(converter::convert)
                .toList();
    }

    private SecretSpec secret(FileObject object) {
        return new SecretSpec(
                scope.name(object.key(), object.name()),
                scope.labels(object.labels()),
                Optional.empty(),
                object.templateDriver());
    }

    private ConfigSpec config(FileObject object) {
        return new ConfigSpec(
                scope.name(object.key(), object.name()),
                scope.labels(object.labels()),
                Optional.empty(),
                object.templateDriver());
    }

    private List<FileContent> contents(SortedMap<String, FileObject> objects) {
        return owned(objects).stream()
                .flatMap(object ->
                        bytes(object)
                                .map(bytes -> new FileContent(scope.name(object.key(), object.name()), bytes))
                                .stream())
                .toList();
    }

    private Optional<byte[]> bytes(FileObject object) {
        if (object.content().isPresent()) {
            return object.content().map(text -> text.value().getBytes(StandardCharsets.UTF_8));
        }
        return object.file().flatMap(path -> switch (files.read(path.value())) {
            case Files.Content.Found found -> Optional.of(found.bytes());
            case Files.Content.Failed(var reason) -> {
                diagnostics.add(Diagnostic.at(
                                path.span(), Code.UNREADABLE_FILE, "cannot read `" + path.value() + "`: " + reason)
                        .withLabel("the file was readable during validation; try again"));
                yield Optional.<byte[]>empty();
            }
        });
    }

    /** Returns the non-external objects, sorted by their names in the cluster. */
    private List<FileObject> owned(SortedMap<String, FileObject> objects) {
        return objects.values().stream()
                .filter(object -> !object.external())
                .sorted(Comparator.comparing(object -> scope.name(object.key(), object.name())))
                .toList();
    }

    private List<String> external(SortedMap<String, FileObject> objects) {
        return objects.values().stream()
                .filter(FileObject::external)
                .map(object -> scope.name(object.key(), object.name()))
                .distinct()
                .sorted()
                .toList();
    }
}
