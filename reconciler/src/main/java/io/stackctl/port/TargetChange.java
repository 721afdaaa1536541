package io.stackctl.port;

import io.stackctl.cluster.Task;
import io.stackctl.spec.PortSpec;
import io.stackctl.spec.ServiceSpec;
import java.util.List;

/** An edit that moves the traffic of a published TCP port from one container port to another. */
public record TargetChange(int from, int to) {
    public static List<TargetChange> between(ServiceSpec before, ServiceSpec after) {
        if (before.ports().equals(after.ports())) {
            return List.of();
        }
        var oldPorts = new PortMap(before);
        List<PortSpec> newPorts = tcpPorts(after);
        List<TargetChange> matched = newPorts.stream()
                .flatMap(port -> oldPorts.targetFor(port).map(old -> new TargetChange(old, port.target())).stream())
                .toList();
        if (matched.isEmpty() && newPorts.size() == 1) {
            // The only port has replaced all others, as when its two numbers are swapped or the cluster assigns one.
            return tcpPorts(before).stream()
                    .map(old ->
                            new TargetChange(old.target(), newPorts.getFirst().target()))
                    .toList();
        }
        return matched.stream().filter(change -> change.from != change.to).toList();
    }

    /** Whether the task has been seen to listen on the old target, but not on the new one. */
    public boolean mayCutOff(Task task) {
        List<Integer> open = task.status().portsSinceReady().open();
        return task.alive() && task.occupiesSlot() && open.contains(from) && !open.contains(to);
    }

    private static List<PortSpec> tcpPorts(ServiceSpec spec) {
        return spec.ports().stream()
                .filter(port -> port.protocol() == PortSpec.Protocol.TCP)
                .toList();
    }
}
