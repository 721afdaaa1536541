package io.stackctl.compose.model;

import io.stackctl.spec.ContainerSpec.PullPolicy;
import io.stackctl.spec.NodeAccess;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A container's access to its host, and its image platform and pull policy. Contains only supported values.
 *
 * @param networkMode {@code host} or {@code none}; absent if the service uses networks
 * @param platform the image platform, such as {@code linux/arm64}
 * @param numbers the integer options, such as {@code oom_score_adj}, that are passed to the engine unchanged, by
 *     compose key
 */
public record Access(
        List<NodeAccess.Device> devices,
        List<String> deviceRules,
        Optional<Long> sharedMemoryBytes,
        NodeAccess.Namespaces namespaces,
        Optional<String> cgroupParent,
        Optional<String> runtime,
        Optional<String> networkMode,
        Optional<Located<String>> platform,
        PullPolicy pull,
        Map<String, Long> numbers) {
    public Access {
        devices = List.copyOf(devices);
        deviceRules = List.copyOf(deviceRules);
        numbers = Map.copyOf(numbers);
    }
}
