package io.stackctl.cli.commands.doctor;

import io.stackctl.cli.client.Responses;
import io.stackctl.cluster.reason.Advice;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Notes volume transfers in progress, and warns if volume failover would start tasks on another node without their
 * data.
 */
public final class VolumeChecks {
    private static final String CHECK = "volumes";

    private VolumeChecks() {}

    /**
     * {@code failover} is the cluster's volume failover setting, or empty if the managers are too old to support it.
     */
    public static List<Finding> of(Responses.Tasks tasks, Optional<Boolean> failover) {
        var waiting = new TreeMap<String, SortedSet<String>>();
        for (var service : tasks.services()) {
            service.tasks()
                    .forEach(task -> task.volumeAdvice()
                            // A wait with a remedy is in the cluster's list of problems.
                            .filter(advice -> advice.remedy().isEmpty())
                            .map(Advice::problem)
                            .ifPresent(reason -> waiting.computeIfAbsent(reason, _ -> new TreeSet<>())
                                    .add(service.name())));
        }
        var findings = new ArrayList<Finding>();
        waiting.forEach((reason, services) -> findings.add(Finding.warn(
                CHECK,
                String.join(", ", services) + " cannot start: " + reason,
                "wait until the transfer has finished")));
        if (failover.orElse(false)) {
            findings.add(Finding.warn(
                    CHECK,
                    "when a node is lost or drained, its tasks start on another node with empty volumes",
                    "make them wait for their data: stackctl swarm update --volume-failover=false"));
        }
        return findings;
    }
}
