package io.stackctl.spec.standby;

import io.stackctl.spec.AnonymousVolumes;
import io.stackctl.spec.Lease;
import io.stackctl.spec.MountSpec;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.StackSpec;
import io.stackctl.spec.StandbyPolicy;
import io.stackctl.spec.TaskTimings;
import io.stackctl.spec.project.Colocation;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/** Gives a lease to every service that writes a volume with a standby, so that it stops before the standby takes over. */
public final class StandbyLeases {
    /** Long enough for a leader election, and short enough for a failover within a minute. */
    private static final Lease DEFAULT = new Lease(Duration.ofSeconds(20));

    private StandbyLeases() {}

    /** Keeps an existing lease. Call it again after adding mounts or peers. */
    public static StackSpec apply(StackSpec stack) {
        SortedSet<String> leased = linkedTo(stack.services(), StandbyLeases::asksForLease);
        return stack.withServices(stack.services().stream()
                .map(spec -> leased.contains(spec.name()) && writes(spec) ? withLease(spec) : spec)
                .toList());
    }

    private static boolean asksForLease(ServiceSpec spec) {
        return StandbyPolicy.byTarget(spec.labels()).keySet().stream()
                .flatMap(target -> StandbyPolicy.at(spec.labels(), target).stream())
                .anyMatch(StandbyPolicy::lease);
    }

    /** A project's service may write a {@code VOLUME} of its image, which is not known before it has started. */
    private static boolean writes(ServiceSpec spec) {
        return AnonymousVolumes.generation(spec) > 0 || volumes(spec).stream().anyMatch(volume -> !volume.readOnly());
    }

    private static ServiceSpec withLease(ServiceSpec spec) {
        var labels = new TreeMap<>(spec.labels());
        if (!StandbyPolicy.isDeclaredIn(labels)) {
            labels.put(StandbyPolicy.WRITER_LABEL, "true");
        }
        TaskTimings timings = spec.timings();
        return spec.withLabels(labels)
                .withTimings(new TaskTimings(
                        timings.drain(),
                        timings.progressDeadline(),
                        Optional.of(timings.lease().orElse(DEFAULT))));
    }

    /** The names of the selected services, and of those that share a volume or a node with them, transitively. */
    static SortedSet<String> linkedTo(List<ServiceSpec> services, Predicate<ServiceSpec> selected) {
        var found = new TreeSet<String>();
        var queue = new ArrayDeque<>(services.stream().filter(selected).toList());
        if (queue.isEmpty()) {
            return found;
        }
        var byLink = new TreeMap<String, List<ServiceSpec>>();
        for (ServiceSpec spec : services) {
            links(spec)
                    .forEach(link ->
                            byLink.computeIfAbsent(link, _ -> new ArrayList<>()).add(spec));
        }
        while (!queue.isEmpty()) {
            ServiceSpec spec = queue.remove();
            if (!spec.mode().onEachNode() && found.add(spec.name())) {
                for (String link : links(spec)) {
                    queue.addAll(byLink.getOrDefault(link, List.of()));
                    byLink.remove(link);
                }
            }
        }
        return found;
    }

    private static List<String> links(ServiceSpec spec) {
        var links = new ArrayList<>(List.of("service " + spec.name()));
        Colocation.peers(spec).forEach(peer -> links.add("service " + peer));
        volumes(spec).forEach(volume -> links.add("volume " + volume.name().orElseThrow()));
        return links;
    }

    /** The mounts that link the services of a standby. */
    static List<MountSpec.Volume> volumes(ServiceSpec spec) {
        var volumes = new ArrayList<MountSpec.Volume>();
        for (MountSpec mount : spec.container().mounts()) {
            if (mount instanceof MountSpec.Volume volume
                    && volume.onNodeDisk()
                    && !volume.disposable()
                    && !volume.spreads()) {
                volumes.add(volume);
            }
        }
        return volumes;
    }
}
