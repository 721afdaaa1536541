package io.stackctl.compose;

import static java.util.Map.entry;

import io.stackctl.diagnostic.Code;
import io.stackctl.yaml.Yaml;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/** The service keys that are normalized differently for {@link ComposeDialect#PROJECT}. */
final class ProjectNormalizer {
    private static final Map<String, ValueNormalizer> KEYS = Map.ofEntries(
            entry("command", (value, context) -> commandOrElse(value, context, List.of())),
            // An empty entrypoint becomes [""], which tells the engine to clear the image's entrypoint.
            entry(
                    "entrypoint",
                    (value, context) -> commandOrElse(value, context, List.of(Yaml.Scalar.text("", value.span())))),
            entry("cpu_quota", Normalizers::asIs),
            entry("cpu_shares", Normalizers::asIs),
            entry("cpuset", Normalizers::asIs),
            entry("env_file", ProjectNormalizer::envFiles),
            entry("gpus", DeviceRequestNormalizer::gpus),
            entry(
                    "label_file",
                    (value, context) -> Normalizers.texts(value, context)
                            .flatMap(paths ->
                                    Normalizers.list(ProjectNormalizer::path).apply(paths, context))),
            entry("memswap_limit", Normalizers::asIs),
            entry("post_start", Normalizers.list(HookNormalizer::inContainer)),
            entry("pre_start", Normalizers.list(HookNormalizer::beforeStart)),
            entry("pre_stop", Normalizers.list(HookNormalizer::inContainer)),
            entry("security_opt", Normalizers.list(ProjectNormalizer::securityOption)),
            entry("volumes_from", Normalizers::texts));

    private ProjectNormalizer() {}

    /** Returns the normalizers for a stack, overridden by those for a project. */
    static Map<String, ValueNormalizer> overlay(Map<String, ValueNormalizer> stackNormalizers) {
        Map<String, ValueNormalizer> keys = new HashMap<>(stackNormalizers);
        keys.putAll(KEYS);
        return Map.copyOf(keys);
    }

    /** An empty command is kept, because it overrides an earlier file or the image. Only null means the default. */
    private static Optional<Yaml> commandOrElse(Yaml value, Context context, List<Yaml> ifEmpty) {
        boolean isNull = value instanceof Yaml.Scalar scalar && scalar.isNull();
        return Normalizers.command(value, context)
                .or(() -> Optional.of(new Yaml.Sequence(isNull ? List.of() : ifEmpty, value.span())));
    }

    /**
     * Makes {@code env_file} paths absolute. The env files are read only after merging, so each path is resolved now,
     * against the directory of the compose file that declares it.
     */
    private static Optional<Yaml> envFiles(Yaml value, Context context) {
        ValueNormalizer file = (item, _) -> {
            Yaml.Mapping longForm = ValueReader.asMapping(item)
                    .orElseGet(() -> Trees.empty(item.span()).with("path", item));
            return longForm.get("path")
                    .flatMap(declared -> path(declared, context))
                    .map(path -> longForm.with("path", path));
        };
        return EnvironmentNormalizer.files(value, context)
                .flatMap(files -> Normalizers.list(file).apply(files, context));
    }

    private static Optional<Yaml> path(Yaml value, Context context) {
        return Normalizers.scalarText(value)
                .map(path -> Yaml.Scalar.text(context.absoluteWithHome(path), value.span()));
    }

    /**
     * The engine expects the content of a seccomp profile rather than its path, so the file is read here, on the CLI's
     * host.
     */
    private static Optional<Yaml> securityOption(Yaml value, Context context) {
        String[] parts = Normalizers.textOrEmpty(value).split("[:=]", 2);
        if (parts.length < 2
                || !parts[0].equals("seccomp")
                || parts[1].startsWith("{")
                || List.of("unconfined", "builtin").contains(parts[1])) {
            return Normalizers.text(value, context);
        }
        String problem = "cannot read the seccomp profile `" + parts[1] + "`";
        return switch (context.files().read(context.absoluteWithHome(parts[1]))) {
            case Files.Content.Failed(var reason) ->
                context.reject(value.span(), Code.UNREADABLE_FILE, problem, reason);
            case Files.Content.Found found -> {
                try {
                    yield Optional.of(
                            Yaml.Scalar.text("seccomp=" + JsonMapper.shared().readTree(found.bytes()), value.span()));
                } catch (JacksonException _) {
                    yield context.reject(value.span(), Code.UNREADABLE_FILE, problem, "it is not valid JSON");
                }
            }
        };
    }
}
