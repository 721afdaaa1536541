package io.stackctl.view;

import io.stackctl.cluster.Desired;
import io.stackctl.cluster.Slot;
import io.stackctl.cluster.SpecVersion;
import io.stackctl.cluster.TaskAddress;
import io.stackctl.cluster.TaskId;
import io.stackctl.cluster.TaskKey;
import io.stackctl.spec.ServiceSpec;
import java.util.List;
import java.util.Optional;

/**
 * A task that a node must run or stop.
 *
 * @param files the spec's secrets and configs, identified by the ID of the stored version
 * @param predecessorPorts the TCP ports that an earlier task of its service served; empty if they are unknown
 * @param origin the earlier task of its slot that created the container which this task starts again
 */
public record TaskAssignment(
        TaskKey key,
        SpecVersion version,
        Slot slot,
        Desired desired,
        ServiceSpec spec,
        List<TaskAddress> addresses,
        List<AssignedFile> files,
        List<Integer> predecessorPorts,
        Optional<TaskId> origin) {
    public TaskAssignment {
        addresses = List.copyOf(addresses);
        files = List.copyOf(files);
        predecessorPorts = List.copyOf(predecessorPorts);
    }

    /** The ID of the task that created the container. The container's labels and files are under this ID for as long as it exists. */
    public String containerTask() {
        return origin.orElse(key.task()).value();
    }
}
