package io.stackctl.compose;

import io.stackctl.compose.model.ImageReference;
import io.stackctl.diagnostic.Code;
import io.stackctl.spec.Hooks;
import io.stackctl.yaml.Yaml;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Normalizes and binds {@code pre_start}, {@code post_start} and {@code pre_stop}. */
final class HookNormalizer {
    static final String PRE_START = "pre_start";

    private static final Map<String, ValueNormalizer> IN_CONTAINER = Map.of(
            "command", Normalizers::command,
            "environment", HookNormalizer::environment,
            "privileged", Normalizers::flag,
            "user", Normalizers::text,
            "working_dir", Normalizers::text);

    private HookNormalizer() {}

    /** Normalizes a {@code post_start} or {@code pre_stop} hook, which runs in the service's container. */
    static Optional<Yaml> inContainer(Yaml value, Context context) {
        Optional<Yaml.Mapping> hook =
                ValueReader.asMapping(value).map(mapping -> Normalizers.apply(mapping, IN_CONTAINER, context));
        if (hook.filter(found -> found.get("command").isEmpty()).isPresent()) {
            return context.reject(value.span(), Code.INVALID_COMMAND, "this hook has no command", "add `command:`");
        }
        return hook.map(Yaml.class::cast);
    }

    /** Normalizes a {@code pre_start} hook, which runs in a separate container. */
    static Optional<Yaml> beforeStart(Yaml value, Context context) {
        Map<String, ValueNormalizer> keys = new HashMap<>(IN_CONTAINER);
        keys.put("image", Normalizers::text);
        keys.put("per_replica", Normalizers::flag);
        Optional<Yaml.Mapping> hook =
                ValueReader.asMapping(value).map(mapping -> Normalizers.apply(mapping, keys, context));
        if (hook.filter(found ->
                        found.get("command").isEmpty() && found.get("image").isEmpty())
                .isPresent()) {
            return context.reject(
                    value.span(),
                    Code.INVALID_COMMAND,
                    "this hook has no command",
                    "add `command:`, or an `image:` that has one");
        }
        return hook.map(Yaml.class::cast);
    }

    private static Optional<Yaml> environment(Yaml value, Context context) {
        return EnvironmentNormalizer.toMapping(value, context)
                .flatMap(ValueReader::asMapping)
                .map(variables -> EnvironmentNormalizer.withInheritedValues(variables, context));
    }

    static Hooks bind(ValueReader service) {
        return new Hooks(bind(service, PRE_START), bind(service, "post_start"), bind(service, "pre_stop"));
    }

    /**
     * Binds the hooks under {@code key}. A hook's image is omitted if it equals the service's, so that the hook runs
     * the same image version as the service, even if that image is built.
     */
    private static List<Hooks.Hook> bind(ValueReader service, String key) {
        return service.mappings(key).stream()
                .map(hook -> new Hooks.Hook(
                        hook.texts("command"),
                        image(hook).filter(image -> !image(service).equals(Optional.of(image))),
                        hook.text("user"),
                        hook.text("working_dir"),
                        hook.pairs("environment").entrySet().stream()
                                .map(variable -> variable.getKey() + "=" + variable.getValue())
                                .toList(),
                        hook.flag("privileged")))
                .toList();
    }

    static Optional<String> image(ValueReader owner) {
        return owner.text("image").flatMap(ImageReference::parse).map(ImageReference::withTag);
    }
}
