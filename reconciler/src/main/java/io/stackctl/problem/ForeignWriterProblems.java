package io.stackctl.problem;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.OwningStack;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.Task;
import io.stackctl.cluster.reason.ForeignWriter;
import io.stackctl.volume.VolumeReasons;
import java.util.TreeMap;

/** Finds the containers outside the cluster that agents report on the volumes of running tasks. */
final class ForeignWriterProblems {
    private ForeignWriterProblems() {}

    static void find(ClusterState state, Service service, Problems found) {
        // Replicas on one node report the same container.
        var byId = new TreeMap<String, Problem>();
        for (Task task : state.tasks().of(service.id())) {
            if (task.phase().terminal() || task.node().isEmpty()) {
                continue;
            }
            task.status().typedWarnings().stream()
                    .flatMap(warning -> warning.writer().stream())
                    .map(writer -> problem(state, service, task.node().orElseThrow(), writer))
                    .forEach(problem -> byId.put(problem.id(), problem));
        }
        byId.values().forEach(found::add);
    }

    private static Problem problem(ClusterState state, Service service, NodeId node, ForeignWriter writer) {
        String hostname = VolumeReasons.name(state, node);
        return new Problem(
                ProblemKind.VOLUME_CONFLICT,
                String.join("/", service.id().value(), node.value(), writer.volume(), writer.container()),
                Problem.Severity.WARNING,
                writer.volume(),
                OwningStack.of(state, service),
                "container " + writer.container() + " on " + hostname + " can write to volume " + writer.volume()
                        + " while service " + service.name() + " does, and two writers can damage its data",
                Remedy.of("run `docker stop " + writer.container() + "` on " + hostname
                        + ", and disable the script that starts it; if it is meant to run, mount the volume read-only"
                        + " there, or make it a service"));
    }
}
