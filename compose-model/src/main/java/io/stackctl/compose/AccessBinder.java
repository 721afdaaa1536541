package io.stackctl.compose;

import io.stackctl.compose.model.Access;
import io.stackctl.option.NumberOption;
import io.stackctl.spec.ContainerSpec.PullPolicy;
import io.stackctl.spec.NodeAccess;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Binds the keys that give a container access to its host. Unsupported values are dropped and reported as warnings
 * elsewhere.
 */
final class AccessBinder {
    private static final Set<String> HOST = Set.of("host");

    /** The supported values of each key. Other values refer to containers that may run on another node. */
    private static final Map<String, Set<String>> SUPPORTED_VALUES = Map.of(
            "pid", HOST,
            "ipc", Set.of("host", "none", "private", "shareable"),
            "userns_mode", HOST,
            "cgroup", Set.of("host", "private"),
            "cgroupns_mode", Set.of("host", "private"),
            "uts", HOST,
            "pull_policy", Set.of("always", "missing", "if_not_present", "never"),
            "network_mode", Set.of("host", "none"));

    private AccessBinder() {}

    static Access bind(ValueReader service) {
        return new Access(
                service.texts("devices").stream()
                        .flatMap(device -> Devices.parse(device).stream())
                        .toList(),
                service.texts("device_cgroup_rules"),
                service.text("shm_size").flatMap(AccessBinder::size),
                new NodeAccess.Namespaces(
                        supportedValue(service, "pid"),
                        supportedValue(service, "ipc"),
                        supportedValue(service, "userns_mode"),
                        supportedValue(service, "cgroup").or(() -> supportedValue(service, "cgroupns_mode")),
                        supportedValue(service, "uts")),
                service.text("cgroup_parent"),
                service.text("runtime"),
                supportedValue(service, "network_mode"),
                service.located("platform"),
                pull(service.text("pull_policy").orElse("")),
                numbers(service));
    }

    private static Map<String, Long> numbers(ValueReader service) {
        var numbers = new TreeMap<String, Long>();
        for (var option : NumberOption.values()) {
            service.number(option.key()).ifPresent(value -> numbers.put(option.key(), value));
        }
        return numbers;
    }

    private static PullPolicy pull(String policy) {
        return switch (policy) {
            case "always" -> PullPolicy.ALWAYS;
            case "never" -> PullPolicy.NEVER;
            default -> PullPolicy.MISSING;
        };
    }

    /** Returns whether the service's value for this key is supported. */
    static boolean supports(ValueReader service, String key) {
        return switch (key) {
            case "devices" ->
                service.texts(key).stream()
                        .allMatch(device -> Devices.parse(device).isPresent());
            case "shm_size" -> service.text(key).flatMap(AccessBinder::size).isPresent();
            case "network_mode" ->
                !service.has("networks") && supportedValue(service, key).isPresent();
            default ->
                !SUPPORTED_VALUES.containsKey(key)
                        || supportedValue(service, key).isPresent();
        };
    }

    private static Optional<String> supportedValue(ValueReader service, String key) {
        boolean conflict = key.equals("network_mode") && service.has("networks");
        return service.text(key)
                .filter(value -> SUPPORTED_VALUES.getOrDefault(key, Set.of()).contains(value))
                .filter(_ -> !conflict);
    }

    private static Optional<Long> size(String text) {
        var bytes = Sizes.parse(text);
        return bytes.isPresent() ? Optional.of(bytes.getAsLong()) : Optional.empty();
    }
}
