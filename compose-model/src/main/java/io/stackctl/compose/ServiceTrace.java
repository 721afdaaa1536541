package io.stackctl.compose;

import io.stackctl.cluster.DeployInput.Kind;
import io.stackctl.compose.Composition.NormalizedFile;
import io.stackctl.compose.InputTrace.Use;
import io.stackctl.plan.InputSettings;
import io.stackctl.yaml.Span;
import io.stackctl.yaml.Yaml;
import io.stackctl.yaml.YamlPath;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Follows one service through the files in the order in which they are merged. It reads them as written, because
 * normalization drops exactly the values of interest: those that are empty or reset.
 */
final class ServiceTrace {
    private static final String ENVIRONMENT = "environment";
    private static final List<String> OBJECT_SECTIONS = List.of("secrets", "configs", "volumes", "networks");
    private static final Set<String> CONTENT_KEYS = Set.of("file", "content", ENVIRONMENT);

    /** The settings whose last definition replaces the earlier ones, as does that of each entry of a map. */
    private static final Set<String> REPLACED =
            Set.of("image", "command", "entrypoint", "user", "hostname", "working_dir", "deploy.replicas");

    private record ObjectKey(String section, String name) {}

    /** An item of {@code env_file}, with its absolute path. */
    record EnvFileItem(String path, Span span) {}

    private final InputTrace files;
    private final Map<String, List<Use>> uses = new TreeMap<>();
    private final Set<String> declaredVariables = new HashSet<>();
    private final Map<String, EnvFileItem> envFiles = new TreeMap<>();
    private final Set<ObjectKey> objects = new HashSet<>(Set.of(new ObjectKey("networks", "default")));
    private Optional<String> definingPath = Optional.empty();
    private List<Use> currentFile = List.of();

    ServiceTrace(InputTrace files) {
        this.files = files;
    }

    Map<String, List<Use>> trace(String service) {
        for (InputTrace.Merged merged : files.merged()) {
            for (String name :
                    Trees.child(merged.file().validated(), "services").entries().keySet()) {
                if (name.equals(service) || name.replace('.', '-').equals(service)) {
                    if (definingPath.isEmpty()) {
                        definingPath = Optional.of(merged.namedPath());
                        uses.put(InputSettings.SERVICE, List.of(new Use(Kind.OVERRIDE, merged.namedPath(), true)));
                    }
                    currentFile = asUse(merged);
                    definition(merged.file(), name, 0);
                }
            }
        }
        objects.forEach(this::object);
        return uses;
    }

    /** After {@link #trace}, returns the variables whose value comes from an env file, each with that file. */
    Map<String, EnvFileItem> envFiles() {
        return envFiles;
    }

    private List<Use> asUse(InputTrace.Merged merged) {
        return definingPath.equals(Optional.of(merged.namedPath()))
                ? List.of()
                : List.of(new Use(Kind.OVERRIDE, merged.namedPath(), true));
    }

    private void definition(NormalizedFile file, String name, int depth) {
        YamlPath path = YamlPath.of("services", name);
        if (depth > Limits.MAX_FILES
                || !(path.find(file.file().root()).orElse(null) instanceof Yaml.Mapping written)
                || !(path.find(file.validated()).orElse(null) instanceof Yaml.Mapping service)) {
            return;
        }
        Context context = file.context();
        service.get("extends").ifPresent(base -> extended(file, base, depth));
        service.get("env_file").ifPresent(list -> items(list).forEach(item -> envFile(item, context)));
        for (Yaml.Entry entry : written.entries().values()) {
            String key = entry.key().name();
            if (key.equals("deploy") && entry.value() instanceof Yaml.Mapping deploy) {
                deploy.entries().forEach((inner, value) -> key("deploy." + inner, value.value(), context));
            } else {
                key(key, entry.value(), context);
            }
        }
        for (String section : OBJECT_SECTIONS) {
            service.get(section).ifPresent(list -> references(section, list));
        }
    }

    private void extended(NormalizedFile file, Yaml base, int depth) {
        Optional<ValueReader> longForm = ValueReader.asMapping(base).map(ValueReader::of);
        String service = longForm.flatMap(form -> form.text("service")).orElseGet(() -> Normalizers.textOrEmpty(base));
        Optional<String> otherFile = longForm.flatMap(form -> form.text("file"));
        if (otherFile.isEmpty()) {
            files.includedBy(file).forEach(included -> definition(included.file(), service, depth + 1));
        }
        otherFile
                .map(path -> files.file(file.context().absolute(path)))
                .orElse(Optional.of(file))
                .ifPresent(found -> definition(found, service, depth + 1));
    }

    private void key(String key, Yaml value, Context context) {
        if (key.equals("env_file")) {
            uses.merge(ENVIRONMENT, VariableUses.in(value, context), ServiceTrace::concat);
        } else if (!InputSettings.isMap(key) || isBlank(value)) {
            set(InputSettings.ofKey(key), VariableUses.in(value, context));
        } else if (value instanceof Yaml.Mapping mapping) {
            mapping.entries()
                    .forEach((name, entry) ->
                            entry(key, name, Normalizers.scalarText(entry.value()), entry.value(), context));
        } else {
            for (Yaml item : items(value)) {
                String[] parts = Normalizers.textOrEmpty(item).split("=", 2);
                entry(key, parts[0], parts.length == 2 ? Optional.of(parts[1]) : Optional.empty(), item, context);
            }
        }
    }

    private void entry(String key, String name, Optional<String> text, Yaml value, Context context) {
        List<Use> found = VariableUses.in(value, context);
        if (Template.hasVariables(name)) {
            set(key, found);
            return;
        }
        if (key.equals(ENVIRONMENT)) {
            declaredVariables.add(name);
            envFiles.remove(name);
            found = concat(found, VariableUses.inherited(name, text, context));
        }
        String setting = InputSettings.ofEntry(key, name);
        if (!setting.equals(InputSettings.OTHER)) {
            uses.remove(setting);
        }
        set(setting, found);
    }

    private void envFile(Yaml item, Context context) {
        Optional<ValueReader> longForm = ValueReader.asMapping(item).map(ValueReader::of);
        String path = context.absolute(
                longForm.flatMap(form -> form.text("path")).orElseGet(() -> Normalizers.textOrEmpty(item)));
        if (!(context.files().read(path) instanceof Files.Content.Found found)) {
            uses.merge(ENVIRONMENT, List.of(new Use(Kind.OPTIONAL_ENV_FILE, path, false)), ServiceTrace::concat);
            return;
        }
        boolean project = context.dialect() == ComposeDialect.PROJECT;
        boolean required =
                longForm.flatMap(form -> form.optionalFlag("required")).orElse(true);
        boolean dotEnvSyntax = longForm.map(form -> !form.has("format")).orElse(project);
        List<Use> file = required ? List.of() : List.of(new Use(Kind.OPTIONAL_ENV_FILE, path, true));
        VariableUses.inEnvFile(found.bytes(), dotEnvSyntax, context).forEach((name, variables) -> {
            // A project reads its env files after merging, so an entry of any compose file takes precedence.
            if (!project || !declaredVariables.contains(name)) {
                envFiles.put(name, new EnvFileItem(path, item.span()));
                uses.put(InputSettings.ofEntry(ENVIRONMENT, name), concat(currentFile, concat(file, variables)));
            }
        });
    }

    private void references(String section, Yaml list) {
        if (list instanceof Yaml.Mapping mapping) {
            mapping.entries().keySet().forEach(name -> objects.add(new ObjectKey(section, name)));
            return;
        }
        for (Yaml item : items(list)) {
            String source = ValueReader.asMapping(item)
                    .flatMap(form -> ValueReader.of(form).text("source"))
                    .orElseGet(() -> Normalizers.textOrEmpty(item).split(":", 2)[0]);
            objects.add(new ObjectKey(section, source));
        }
    }

    private void object(ObjectKey key) {
        YamlPath path = YamlPath.of(key.section(), key.name());
        var byAttribute = new HashMap<String, List<Use>>();
        for (InputTrace.Merged merged : files.merged()) {
            Context context = merged.file().context();
            if (path.find(merged.file().file().root()).orElse(null) instanceof Yaml.Mapping written) {
                written.entries().forEach((attribute, entry) -> {
                    List<Use> found = concat(asUse(merged), VariableUses.in(entry.value(), context));
                    if (attribute.equals(ENVIRONMENT)) {
                        Optional<String> variable = path.child(attribute)
                                .find(merged.file().validated())
                                .flatMap(Normalizers::scalarText);
                        found = concat(found, VariableUses.of(variable.stream().toList(), context));
                    }
                    byAttribute.put(CONTENT_KEYS.contains(attribute) ? "content" : attribute, found);
                });
            }
        }
        byAttribute.values().forEach(found -> uses.merge(key.section(), found, ServiceTrace::concat));
    }

    private void set(String setting, List<Use> variables) {
        if (REPLACED.contains(setting)) {
            uses.remove(setting);
        }
        uses.merge(setting, concat(currentFile, variables), ServiceTrace::concat);
    }

    /** Such a value matters only with {@code !reset} or {@code !override}, and then affects every entry. */
    private static boolean isBlank(Yaml value) {
        return switch (value) {
            case Yaml.Mapping mapping -> mapping.entries().isEmpty();
            case Yaml.Sequence sequence -> sequence.items().isEmpty();
            case Yaml.Scalar _ -> true;
        };
    }

    private static List<Yaml> items(Yaml value) {
        return value instanceof Yaml.Sequence sequence ? sequence.items() : List.of(value);
    }

    private static List<Use> concat(List<Use> first, List<Use> second) {
        var all = new ArrayList<>(first);
        all.addAll(second);
        return all;
    }
}
