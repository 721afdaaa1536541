package io.stackctl.cli.binds;

import io.stackctl.cli.binds.ServiceBinds.Resolved;
import io.stackctl.cluster.Bytes;
import io.stackctl.compose.model.ComposeFile;
import io.stackctl.compose.model.Mount;
import io.stackctl.diagnostic.Code;
import io.stackctl.diagnostic.Diagnostic;
import io.stackctl.diagnostic.Diagnostics;
import io.stackctl.spec.ConfigSpec;
import io.stackctl.spec.Namespace;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.StackSpec;
import io.stackctl.spec.archive.ArchiveConfigs;
import io.stackctl.spec.archive.ArchiveLimits;
import io.stackctl.wire.ArchiveCodec;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Rewrites a stack so that the binds of its project work on nodes that do not have the project's directory. */
public final class ProjectBinds {
    /** What the name of an uploaded path's config starts with, after the stack's prefix. */
    public static final String CONFIG_PREFIX = "files.";

    private final ComposeFile file;
    private final StackSpec stack;
    private final BindSources paths;
    private final BindNames names;
    private final Diagnostics.Collector diagnostics = new Diagnostics.Collector();
    private final TreeMap<Path, Resolved> resolved = new TreeMap<>();
    private final TreeMap<String, Bytes> archives = new TreeMap<>();

    /**
     * The result.
     *
     * @param stack empty if there are errors
     * @param archives the contents of the configs that were added to the stack, by name
     * @param listing a line for each bind, for the plan
     */
    public record Result(
            Optional<StackSpec> stack,
            SortedMap<String, Bytes> archives,
            List<String> listing,
            Diagnostics diagnostics) {}

    private ProjectBinds(ComposeFile file, StackSpec stack, Path directory) {
        this.file = file;
        this.stack = stack;
        this.paths = new BindSources(directory, BindClassifier.real(directory));
        this.names = new BindNames(stack.name());
    }

    /**
     * Resolves the binds of a file that was read as a project. Any other file is left as it is.
     *
     * @param stack the conversion of the file
     * @param directory the directory of the first compose file
     */
    public static Result resolve(ComposeFile file, StackSpec stack, Path directory) {
        boolean any = file.services().values().stream()
                .anyMatch(service -> service.mounts().stream()
                        .anyMatch(mount -> mount.project().isPresent()));
        return any
                ? new ProjectBinds(file, stack, directory.toAbsolutePath().normalize()).resolve()
                : new Result(Optional.of(stack), new TreeMap<>(), List.of(), Diagnostics.none());
    }

    private Result resolve() {
        var project = WorkTree.around(paths.real());
        var classifier = new BindClassifier(project);
        for (var source : paths.of(file, project.root())) {
            try {
                var outcome = classifier.classify(source);
                check(source, outcome);
                resolved.put(source.path(), new Resolved(source, outcome));
            } catch (BindProblem problem) {
                diagnostics.add(problem.at(source.span()));
            }
        }
        var mountPoints = new TreeMap<Path, Map<String, Boolean>>();
        var services = stack.services().stream()
                .map(spec -> new ServiceBinds(spec, declared(spec), paths, resolved, names).rewrite(mountPoints))
                .toList();
        var rewritten = stack.withServices(services).withContents(stack.secrets(), configs(mountPoints));
        return new Result(
                Optional.of(rewritten).filter(_ -> !diagnostics.hasErrors()),
                archives,
                listing(),
                diagnostics.toDiagnostics());
    }

    private void check(BindSource source, Outcome outcome) throws BindProblem {
        if (!(outcome instanceof Outcome.Volume(var reason))) {
            return;
        }
        if (source.choice().isEmpty() && !BindClassifier.isMissingOrEmpty(source.path())) {
            diagnostics.add(Diagnostic.at(
                            source.span(),
                            Code.FILES_NOT_UPLOADED,
                            "the files in `" + source.name() + "` are not uploaded; it becomes the volume "
                                    + names.volume(source) + " (" + reason + ")")
                    .withLabel("to upload them, add `:ro` or `x-bind: upload`; `x-bind: data` removes this warning"));
        }
        var inner = resolved.values().stream()
                .filter(other -> other.outcome() instanceof Outcome.Volume && source.contains(other.source()))
                .findFirst();
        if (inner.isPresent() && !source.writable()) {
            throw BindProblem.invalid(
                    "`" + source.name() + "` is read-only, so the volume for `"
                            + inner.get().source().name() + "` cannot be mounted inside it",
                    "bind `" + inner.get().source().name() + "` itself, or remove `:ro`");
        }
    }

    private List<Mount> declared(ServiceSpec spec) {
        var service = file.services().get(spec.name().substring(stack.name().length() + 1));
        return service == null ? List.of() : service.mounts();
    }

    private List<ConfigSpec> configs(Map<Path, Map<String, Boolean>> mountPoints) {
        var configs = new ArrayList<>(stack.configs());
        for (var bind : resolved.values()) {
            if (bind.outcome() instanceof Outcome.Upload(var tree) && !diagnostics.hasErrors()) {
                try {
                    configs.add(config(
                            bind.source(),
                            tree.pack(mountPoints.getOrDefault(bind.source().path(), Map.of()))));
                } catch (BindProblem problem) {
                    diagnostics.add(problem.at(bind.source().span()));
                }
            }
        }
        configs.sort(Comparator.comparing(ConfigSpec::name));
        return configs;
    }

    private ConfigSpec config(BindSource source, BoundTree.Archive archive) throws BindProblem {
        var name = names.config(source);
        if (stack.externalConfigs().contains(name)
                || stack.configs().stream().anyMatch(config -> config.name().equals(name))) {
            throw BindProblem.invalid(
                    "`" + source.name() + "` is uploaded as config " + name + ", which the file also declares",
                    "rename that config");
        }
        archives.put(name, archive.content());
        if (archives.values().stream().mapToLong(Bytes::size).sum() > ArchiveLimits.STACK_BYTES) {
            throw BindProblem.invalid(
                    "with `" + source.name() + "`, the uploaded files are larger than "
                            + (ArchiveLimits.STACK_BYTES >> 20) + " MiB after compression",
                    BoundTree.TOO_LARGE);
        }
        return new ConfigSpec(
                name,
                new TreeMap<>(Map.of(Namespace.LABEL, stack.name(), ArchiveConfigs.SOURCE_LABEL, source.name())),
                Optional.of(ArchiveCodec.version(archive.manifest())),
                Optional.of(ArchiveConfigs.DRIVER));
    }

    private List<String> listing() {
        var lines = new ArrayList<String>();
        file.services().forEach((service, declared) -> {
            for (var mount : declared.mounts()) {
                if (mount.project().isPresent() && BindSources.isPath(BindSources.source(mount))) {
                    Optional.ofNullable(resolved.get(paths.path(BindSources.source(mount))))
                            .ifPresent(bind ->
                                    lines.add(BindListing.line(service, mount, bind.source(), bind.outcome(), names)));
                }
            }
        });
        return lines;
    }
}
