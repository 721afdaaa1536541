package io.stackctl.reconcile;

import io.stackctl.cluster.Feature;
import io.stackctl.cluster.LocalVolume;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Slot;
import io.stackctl.cluster.Task;
import io.stackctl.cluster.WrittenDirectories;
import io.stackctl.cluster.reason.Advice;
import io.stackctl.schedule.Constraints;
import io.stackctl.schedule.SlotTasks;
import io.stackctl.spec.AnonymousVolumes;
import io.stackctl.spec.MountSpec;
import io.stackctl.spec.Namespace;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.SlotVolumeNames;
import io.stackctl.volume.VolumeScheduler.Home;
import java.util.List;
import java.util.Optional;

/** Finds the node on which a replica of a plain service has left files that tie no volume record to it. Valid for one tick. */
final class SlotHomes {
    private final TickDraft draft;
    private final List<LocalVolume> renewedVolumes;

    SlotHomes(TickDraft draft) {
        this.draft = draft;
        this.renewedVolumes = draft.state()
                .volumes()
                .values()
                .filter(volume -> SlotVolumeNames.isRenewed(volume.name()))
                .toList();
    }

    /** Whether a task of the spec {@code next} would take over data from an anonymous volume of {@code old}. */
    static boolean hasAnonymousData(ServiceSpec next, ServiceSpec oldSpec, Task old) {
        return takesOverVolumes(next, oldSpec)
                && old.status().writtenStorage().values().stream()
                        .anyMatch(name -> !name.startsWith("/") && !SlotVolumeNames.isRenewed(name));
    }

    private static boolean takesOverVolumes(ServiceSpec next, ServiceSpec old) {
        return AnonymousVolumes.keepsWrittenData(next)
                && AnonymousVolumes.generationInNames(next) == AnonymousVolumes.generationInNames(old);
    }

    /** Empty if the task may as well run on any node. {@code spec} is the current spec of its service. */
    Optional<Home> of(ServiceSpec spec, SlotTasks slotTasks, Task task) {
        if (!(task.slot() instanceof Slot.Replica(int number))
                || !AnonymousVolumes.keepsWrittenData(spec)
                || !Feature.WRITTEN_STORAGE.existsIn(draft.state().settings().format())) {
            return Optional.empty();
        }
        List<Task> earlier = slotTasks.tasks().reversed().stream()
                .filter(other -> !other.equals(task) && other.node().isPresent())
                .toList();
        if (earlier.isEmpty()) {
            var names = SlotVolumeNames.ofReplica(spec.name(), number);
            return renewedVolumes.stream()
                    .filter(volume -> names.hasRenewed(volume.name()))
                    .flatMap(volume -> volume.nodes().stream())
                    .findFirst()
                    .map(node -> new Home(node, Optional.empty()));
        }
        Task last = earlier.stream()
                .filter(other -> other.status().runningSince().isPresent()
                        || !other.status().writtenStorage().isEmpty())
                .findFirst()
                .orElse(earlier.getFirst());
        NodeId node = last.node().orElseThrow();
        Optional<Advice> reason = unnamedVolume(spec, last).or(() -> hostDirectory(spec, last));
        // The node may not have reported a recent write yet, so even a volume that seems empty counts here.
        boolean preferred = (!last.status().anonymousVolumes().isEmpty()
                        || !last.status().writtenStorage().isEmpty())
                && !last.moving()
                && earlier.getFirst().phase() != Phase.REJECTED;
        return reason.isPresent() || preferred ? Optional.of(new Home(node, reason)) : Optional.empty();
    }

    /** A volume that the engine named gets its lasting name, and its record, only when its task ends. */
    private Optional<Advice> unnamedVolume(ServiceSpec spec, Task last) {
        boolean waits = draft.state().settings().waitsForVolumes() && node(last).isPresent();
        if (!waits || !takesOverVolumes(spec, draft.spec(last))) {
            return Optional.empty();
        }
        return last.status().writtenStorage().entrySet().stream()
                .filter(entry -> AnonymousVolumes.isEngineName(entry.getValue()))
                .map(entry -> entry.getKey())
                .findFirst()
                .map(path -> Advice.of(
                        "its data is in the anonymous volume at " + path + " on " + hostname(last)
                                + ", which can be moved once the service has been stopped",
                        leaveBehind(spec)));
    }

    /** Removing the node, or excluding it with a constraint, gives the directory up. */
    private Optional<Advice> hostDirectory(ServiceSpec spec, Task last) {
        Optional<Node> home = node(last)
                .filter(node -> draft.state().settings().waitsForVolumes()
                        && Constraints.match(spec.placement().constraints(), node));
        return home.flatMap(node -> WrittenDirectories.of(spec, last).stream()
                .findFirst()
                .map(directory -> waitFor(spec, directory, node)));
    }

    private static Advice waitFor(ServiceSpec spec, String directory, Node node) {
        String place = "its data is in the directory " + directory + " on "
                + node.description().hostname();
        if (node.status().isAliveWithoutSession()) {
            return Advice.of(
                    place + ", which receives no updates: " + node.status().message());
        }
        if (node.status().state() != Node.State.READY) {
            return Advice.of(place + ", which is down", "bring the node back, or, " + leaveBehind(spec));
        }
        String obstacle = switch (node.availability()) {
            case DRAIN -> "is drained";
            case PAUSE -> "is paused";
            case ACTIVE -> "cannot take the task now";
        };
        return Advice.of(
                place + ", which " + obstacle,
                "copy it to another node and constrain the service to that node, or, " + leaveBehind(spec));
    }

    private static String leaveBehind(ServiceSpec spec) {
        return "to leave the data behind, add " + MountSpec.Volume.DISPOSABLE_LABEL + "=true to "
                + (Namespace.of(spec).isPresent() ? "deploy.labels" : "the service's labels");
    }

    private Optional<Node> node(Task task) {
        return task.node().flatMap(draft.state().nodes()::get);
    }

    private String hostname(Task task) {
        return node(task).orElseThrow().description().hostname();
    }
}
