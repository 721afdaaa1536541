package io.stackctl.node.control.api;

import io.grpc.StatusException;
import io.stackctl.cluster.ClusterState;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.wire.proto.DataLossMessage;
import java.util.List;
import java.util.Set;

/** Queries the nodes for the facts about volumes that a plan needs and the cluster state does not have. */
public interface VolumeSurvey {
    /** Finds the existing volumes that the services mount and whose location is not recorded yet. Refuses the services if a volume may be on a node that neither responds nor is down. */
    DiscoveredVolumes find(List<ServiceSpec> services) throws StatusException, InterruptedException;

    /** Refuses a stack's services if they begin to mount an external volume that no node has. */
    void requireExternalVolumes(List<ServiceSpec> services) throws StatusException;

    /** Refuses or warns if containers outside the cluster write to the services' volumes. Returns the warnings. */
    List<String> checkOtherWriters(List<ServiceSpec> services) throws StatusException;

    /**
     * Omits the data loss warnings for volumes that are empty. {@code before} is the cluster state
     * before the plan is applied.
     */
    List<DataLossMessage> withoutEmptyVolumes(List<DataLossMessage> losses, ClusterState before);

    /** Returns those of the named volumes of which every copy is known to be empty. */
    Set<String> emptyVolumes(List<String> names);
}
