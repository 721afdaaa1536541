package io.stackctl.compose;

import io.stackctl.compose.model.ImageReference;
import io.stackctl.diagnostic.Code;
import io.stackctl.diagnostic.Diagnostic;
import io.stackctl.diagnostic.Diagnostics;
import io.stackctl.yaml.Span;
import io.stackctl.yaml.Yaml;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Reports the keys of a Compose project that a cluster does not support. A key is an error if the service would not
 * work without it, and a warning if it only tunes the service.
 */
final class ProjectKeyEffects {
    /** Keys that are not reported, because a project supports them or they do not affect a running service. */
    private static final Set<String> UNREPORTED_KEYS =
            Set.of("attach", "build", "develop", "expose", "gpus", "post_start", "pre_stop", "pull_refresh_after");

    private static final Map<String, String> UNSUPPORTED_KEYS = Map.of(
            "models", "run the model server as a service with an `image`",
            "provider", "replace the provider with a service that has an `image`",
            "use_api_socket", "mount /var/run/docker.sock as a volume");

    private static final Map<String, String> IGNORED = Map.of(
            "cpu_shares", "set `deploy.resources.reservations.cpus`",
            "cpuset", "set `deploy.resources.limits.cpus`",
            "memswap_limit", "configure swap on the host");

    private final Set<String> builtImages = new HashSet<>();
    private final Diagnostics.Collector diagnostics;

    ProjectKeyEffects(Yaml.Mapping file, Diagnostics.Collector diagnostics) {
        this.diagnostics = diagnostics;
        ValueReader services = ValueReader.of(file).section("services");
        services.entries().stream()
                .map(entry -> services.section(entry.key().name()))
                .filter(service -> service.has(BuildNormalizer.KEY))
                .forEach(service -> HookNormalizer.image(service).ifPresent(builtImages::add));
    }

    /**
     * Reports one key of a service. Returns false if the key has the same effect as in a stack, so that {@link
     * KeyEffects} must report it instead.
     */
    boolean report(ValueReader service, Yaml.Entry entry) {
        String key = entry.key().name();
        Span span = entry.key().span();
        String value = Normalizers.textOrEmpty(entry.value());
        if (UNSUPPORTED_KEYS.containsKey(key)) {
            if (!value.equals("false")) {
                report(
                        span,
                        Code.FORBIDDEN_KEY,
                        "`" + key + "` is not supported in a cluster",
                        UNSUPPORTED_KEYS.getOrDefault(key, ""));
            }
        } else if (IGNORED.containsKey(key)) {
            report(span, Code.IGNORED_KEY, "`" + key + "` has no effect in a cluster", IGNORED.getOrDefault(key, ""));
        } else if (key.equals("network_mode") && !AccessBinder.supports(service, key)) {
            report(
                    span,
                    Code.FORBIDDEN_KEY,
                    "`network_mode: " + value + "` cannot be used here",
                    "use `host`, `none` or `service:NAME` without `networks`, or list the network under `networks`");
        } else if (key.equals(HookNormalizer.PRE_START)) {
            service.mappings(key).forEach(hook -> checkPreStart(service, hook));
        } else if (key.equals("external_links")) {
            return service.texts(key).stream().noneMatch(link -> link.contains(":"));
        } else if (key.equals("devices")) {
            return service.texts(key).stream()
                    .allMatch(device -> DeviceRequestNormalizer.isCdi(device)
                            || Devices.parse(device).isPresent());
        } else {
            return UNREPORTED_KEYS.contains(key)
                    || (KeyEffects.HONORED.containsKey(key) && AccessBinder.supports(service, key));
        }
        return true;
    }

    private void checkPreStart(ValueReader service, ValueReader hook) {
        hook.located("image")
                .filter(image -> ImageReference.parse(image.value()).isEmpty())
                .ifPresent(image -> report(
                        image.span(),
                        Code.INVALID_IMAGE,
                        "`" + image.value() + "` is not a valid image reference",
                        "write [host/]path[:tag][@digest]"));
        Optional<String> image = HookNormalizer.image(hook);
        if (image.filter(builtImages::contains).isPresent() && !image.equals(HookNormalizer.image(service))) {
            report(
                    hook.valueSpan("image"),
                    Code.FORBIDDEN_KEY,
                    "a hook cannot use the image that another service builds",
                    "make it a service, and depend on it with `service_completed_successfully`");
        }
        ValueReader deploy = service.section("deploy");
        boolean multipleTasks = deploy.number("replicas").orElse(1L) > 1
                || deploy.text("mode").orElse("").startsWith("global");
        if (multipleTasks && !hook.flag("per_replica")) {
            report(
                    hook.span(),
                    Code.IGNORED_KEY,
                    "this hook runs before each replica starts, not once for the service",
                    "use `x-pre-deploy` if it must run only once");
        }
    }

    private void report(Span span, Code code, String message, String remedy) {
        diagnostics.add(Diagnostic.at(span, code, message).withLabel(remedy));
    }
}
