package io.stackctl.simulation.engine;

import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Slot;
import io.stackctl.cluster.Task;
import io.stackctl.cluster.reason.Advice;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.volume.VolumeAdoption;
import io.stackctl.volume.VolumeCondition;
import io.stackctl.volume.VolumeNames;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** What happens to the volumes of a simulated node outside the cluster. */
public final class AgentVolumes {
    /** The volumes that were created with Docker's own commands. */
    public final SortedMap<String, VolumeAdoption.EngineVolumeState> foreign = new TreeMap<>();

    /** The volumes that tasks have used and that are no longer intact. */
    public final SortedMap<String, VolumeCondition> lost = new TreeMap<>();

    /** What the agent reports while it holds the slot's task back. */
    Optional<String> obstacle(ServiceSpec spec, Slot slot, NodeId node) {
        return lost.isEmpty()
                ? Optional.empty()
                : VolumeNames.nonDisposable(spec, slot).stream()
                        .flatMap(name -> lost
                                .getOrDefault(name, VolumeCondition.INTACT)
                                .blockingReason(name, node.value())
                                .map(Advice::text)
                                .stream())
                        .findFirst()
                        .map(why -> Task.VOLUME_WAIT + why);
    }
}
