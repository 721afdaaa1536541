package io.stackctl.spec;

import io.stackctl.spec.copy.PrivilegesCopy;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;

/**
 * A container's kernel privileges and limits, relative to the engine's defaults.
 *
 * @param capabilitiesAdded names with the {@code CAP_} prefix, or {@code ALL}; sorted
 * @param ulimits sorted by name
 * @param isolation Windows only
 */
public record Privileges(
        List<String> capabilitiesAdded,
        List<String> capabilitiesDropped,
        SortedMap<String, String> sysctls,
        List<Ulimit> ulimits,
        boolean readOnlyRoot,
        boolean privileged,
        List<String> securityOptions,
        Optional<Integer> oomScoreAdjustment,
        Optional<String> isolation) {
    /** A process resource limit; -1 means unlimited. */
    public record Ulimit(String name, long soft, long hard) {}

    public static final Privileges NORMAL = new Privileges(
            List.of(),
            List.of(),
            Immutable.emptyMap(),
            List.of(),
            false,
            false,
            List.of(),
            Optional.empty(),
            Optional.empty());

    public Privileges {
        capabilitiesAdded = List.copyOf(capabilitiesAdded);
        capabilitiesDropped = List.copyOf(capabilitiesDropped);
        sysctls = Immutable.sorted((Map<String, String>) sysctls);
        ulimits = List.copyOf(ulimits);
        securityOptions = List.copyOf(securityOptions);
    }

    public Privileges withPrivileged(boolean other) {
        return PrivilegesCopy.of(this).privileged(other).build();
    }

    public Privileges withOomScoreAdjustment(int other) {
        return PrivilegesCopy.of(this).oomScoreAdjustment(Optional.of(other)).build();
    }
}
