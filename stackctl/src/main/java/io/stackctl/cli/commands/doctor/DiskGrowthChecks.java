package io.stackctl.cli.commands.doctor;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Recommends log rotation and image cleanup, which keep disks from filling up. Both are off in a cluster that was
 * upgraded from a version without them.
 */
public final class DiskGrowthChecks {
    private static final String CHECK = "disk growth";

    private DiskGrowthChecks() {}

    /** A setting is empty until every manager's version supports it. */
    public static List<Finding> of(Optional<Boolean> logRotation, Optional<Boolean> imageCleanup) {
        var findings = new ArrayList<Finding>();
        if (!logRotation.orElse(true)) {
            findings.add(Finding.warn(
                    CHECK,
                    "task logs grow without limit, unless the service or the engine configures logging",
                    "rotate the logs of new tasks, which restarts nothing: stackctl swarm update --log-rotation"));
        }
        if (!imageCleanup.orElse(true)) {
            findings.add(Finding.warn(
                    CHECK,
                    "nodes never remove the images that they pull",
                    "remove unused images when disk space is low: stackctl swarm update --image-cleanup"));
        }
        return findings;
    }
}
