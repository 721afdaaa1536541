package io.stackctl.cli.flags;

import io.stackctl.convert.Capabilities;
import io.stackctl.spec.Privileges;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** A container's mutable privileges, which flags edit. */
final class PrivilegeDraft {
    private static final String RESET = "CAP_RESET";

    /** The capabilities as given on the command line. */
    final List<String> capabilitiesToAdd = new ArrayList<>();

    final List<String> capabilitiesToDrop = new ArrayList<>();
    final TreeMap<String, String> sysctls;
    final TreeMap<String, Privileges.Ulimit> ulimits = new TreeMap<>();
    boolean readOnlyRoot;
    Optional<Integer> oomScoreAdjustment;
    Optional<String> isolation;
    private final Privileges original;

    PrivilegeDraft(Privileges privileges) {
        original = privileges;
        sysctls = new TreeMap<>(privileges.sysctls());
        privileges.ulimits().forEach(limit -> ulimits.put(limit.name(), limit));
        readOnlyRoot = privileges.readOnlyRoot();
        oomScoreAdjustment = privileges.oomScoreAdjustment();
        isolation = privileges.isolation();
    }

    /**
     * Follows Docker's rules: dropping a previously added capability restores the default, and dropping it again drops
     * it; adding works the same way in reverse. {@code RESET} clears the previous list.
     */
    private Capabilities capabilities() {
        var requested = Capabilities.of(capabilitiesToAdd, capabilitiesToDrop);
        var added = new TreeSet<>(requested.added().contains(RESET) ? List.of() : original.capabilitiesAdded());
        var dropped = new TreeSet<>(requested.dropped().contains(RESET) ? List.of() : original.capabilitiesDropped());
        move(requested.dropped(), dropped, added);
        move(requested.added(), added, dropped);
        return Capabilities.of(List.copyOf(added), List.copyOf(dropped));
    }

    private static void move(List<String> names, Set<String> to, Set<String> from) {
        for (var name : names) {
            if (!name.equals(RESET) && !from.remove(name)) {
                to.add(name);
            }
        }
    }

    Privileges privileges() {
        var capabilities = capabilities();
        return new Privileges(
                capabilities.added(),
                capabilities.dropped(),
                sysctls,
                List.copyOf(ulimits.values()),
                readOnlyRoot,
                original.privileged(),
                original.securityOptions(),
                oomScoreAdjustment,
                isolation);
    }
}
