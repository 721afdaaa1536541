package io.stackctl.spec;

import io.stackctl.spec.copy.NodeAccessCopy;
import java.util.List;
import java.util.Optional;

/**
 * The host resources that a container can access or share, beyond the engine's defaults. Empty lists, zero and absent
 * values keep the default.
 *
 * @param devices the host devices, in compose file order
 * @param deviceRules the device cgroup rules, such as {@code c 1:3 mr}
 * @param sharedMemoryBytes the size of {@code /dev/shm}; 0 for the engine's default
 * @param cgroupParent the parent of the container's cgroup
 * @param runtime the name of an OCI runtime configured in the engine
 * @param swappiness how readily the kernel swaps the container's memory, from 0 to 100
 */
public record NodeAccess(
        List<Device> devices,
        List<String> deviceRules,
        long sharedMemoryBytes,
        Namespaces namespaces,
        Optional<String> cgroupParent,
        Optional<String> runtime,
        List<DeviceRequest> deviceRequests,
        Optional<Long> swappiness) {
    /**
     * A host device.
     *
     * @param source the path on the host
     * @param target the path in the container
     * @param permissions any combination of {@code r}, {@code w} and {@code m}
     */
    public record Device(String source, String target, String permissions) {}

    /** The container's namespace modes in the engine's syntax, such as {@code host}. */
    public record Namespaces(
            Optional<String> process,
            Optional<String> ipc,
            Optional<String> user,
            Optional<String> cgroup,
            Optional<String> uts) {
        public static final Namespaces OWN = new Namespaces(
                Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty());
    }

    public static final NodeAccess NONE = new NodeAccess(
            List.of(), List.of(), 0, Namespaces.OWN, Optional.empty(), Optional.empty(), List.of(), Optional.empty());

    public NodeAccess {
        devices = List.copyOf(devices);
        deviceRules = List.copyOf(deviceRules);
        deviceRequests = List.copyOf(deviceRequests);
        if (sharedMemoryBytes < 0) {
            throw new IllegalArgumentException("a size must not be negative: " + sharedMemoryBytes);
        }
    }

    public NodeAccess with(Namespaces others) {
        return NodeAccessCopy.of(this).namespaces(others).build();
    }

    public NodeAccess withSwappiness(long other) {
        return NodeAccessCopy.of(this).swappiness(Optional.of(other)).build();
    }
}
