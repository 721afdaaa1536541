package io.stackctl.cli.commands.doctor;

import io.stackctl.cli.client.Responses;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** Finds tasks that wait for their data, and a cluster in which tasks would leave their data behind. */
public final class VolumeChecks {
    private static final String CHECK = "volumes";

    private VolumeChecks() {}

    /** {@code failover}: the cluster's setting; empty if its managers do not have it. */
    public static List<Finding> of(Responses.Tasks tasks, Optional<Boolean> failover) {
        var waiting = new TreeMap<String, SortedSet<String>>();
        for (var service : tasks.services()) {
            service.tasks()
                    .forEach(task -> task.volumeWait()
                            .ifPresent(why -> waiting.computeIfAbsent(why, _ -> new TreeSet<>())
                                    .add(service.name())));
        }
        var found = new ArrayList<Finding>();
        waiting.forEach((why, services) -> found.add(waits(String.join(", ", services), why)));
        if (failover.orElse(false)) {
            found.add(Finding.warn(
                    CHECK,
                    "when a node is lost or drained, its tasks start on another node with empty volumes",
                    "make them wait for their data: stackctl swarm update --volume-failover=false"));
        }
        return found;
    }

    /** A reason ends with its remedy, after a semicolon. A transfer has none: it only takes time. */
    private static Finding waits(String services, String why) {
        int remedy = why.lastIndexOf("; ");
        return remedy < 0
                ? Finding.warn(CHECK, services + " cannot start: " + why, "wait until the transfer has finished")
                : Finding.fail(
                        CHECK, services + " cannot be placed: " + why.substring(0, remedy), why.substring(remedy + 2));
    }
}
