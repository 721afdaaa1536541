package io.stackctl.rollout;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.SpecKey;
import io.stackctl.cluster.Task;
import io.stackctl.cluster.reason.ListeningPorts;
import io.stackctl.port.TargetPorts;
import io.stackctl.spec.PortSpec;
import io.stackctl.spec.Rollout;
import io.stackctl.spec.ServiceSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A port that a task served, and its replacement does not.
 *
 * @param onLoopback whether the replacement listens on it where no client can connect
 * @param conclusive whether clients are certainly cut off
 */
record PortLoss(int port, boolean published, boolean onLoopback, boolean conclusive) {
    /** Compares a task with the ports of its replacement. Published ports come first. */
    static List<PortLoss> between(ClusterState state, Service service, Task previous, ListeningPorts now) {
        ServiceSpec spec = state.specs().get(service.spec()).orElse(null);
        ListeningPorts before = previous.status().activity().ports();
        if (spec == null || !SlotHealth.isLongRunning(spec) || !before.isKnown()) {
            return List.of();
        }
        var targets = new TargetPorts(state, service);
        var losses = new ArrayList<PortLoss>();
        for (PortSpec port : spec.ports()) {
            if (port.protocol() == PortSpec.Protocol.TCP && now.closed().contains(port.target())) {
                targets.of(previous, port)
                        .filter(before.open()::contains)
                        .ifPresent(old -> losses.add(new PortLoss(
                                port.target(),
                                true,
                                now.loopback().contains(port.target()),
                                before.servesSteadily(old))));
            }
        }
        ServiceSpec earlier = state.specs()
                .get(new SpecKey(service.id(), targets.lastVersionOf(previous)))
                .orElse(spec);
        boolean mayFail = now.reachable().isEmpty() && spec.update().onFailure() != Rollout.OnFailure.CONTINUE;
        for (int port : before.reachable()) {
            if (publishes(spec, port) || now.reachable().contains(port)) {
                continue;
            }
            boolean onLoopback = now.loopback().contains(port);
            if (onLoopback || !mayHaveMoved(port, before, now)) {
                // Whoever stops publishing a port has said that clients no longer need it.
                losses.add(new PortLoss(port, false, onLoopback, onLoopback && mayFail && !publishes(earlier, port)));
            }
        }
        return losses;
    }

    static Optional<PortLoss> firstConclusive(List<PortLoss> losses) {
        return losses.stream().filter(PortLoss::conclusive).findFirst();
    }

    /** A new port that the kernel may have assigned stands in only for another of that kind. */
    private static boolean mayHaveMoved(int port, ListeningPorts before, ListeningPorts now) {
        return now.reachable().stream()
                .filter(other -> !before.reachable().contains(other))
                .anyMatch(
                        other -> ListeningPorts.isEphemeral(port) || now.open().contains(other));
    }

    private static boolean publishes(ServiceSpec spec, int target) {
        return spec.ports().stream()
                .anyMatch(port -> port.protocol() == PortSpec.Protocol.TCP && port.target() == target);
    }

    String description() {
        return "not listening on port " + port + (onLoopback ? " except on the loopback interface" : "")
                + ", which the previous task served";
    }

    String remedy() {
        return (onLoopback ? "listen on 0.0.0.0 instead of 127.0.0.1" : "listen on 0.0.0.0:" + port)
                + (published ? ", or stop publishing the port" : ", or deploy once with failure_action: continue");
    }
}
