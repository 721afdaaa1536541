package io.stackctl.simulation.invariant;

import io.stackctl.cluster.LocalVolume;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.StandbyState;
import io.stackctl.simulation.engine.World;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** No automatic failover begins to give up writes within the wait for a daemon whose host is alive. */
public final class AbsenceCostsNoWrite implements Invariant {
    private static final Duration WAIT = Duration.ofMinutes(15);

    private final Set<String> promoting = new TreeSet<>();

    @Override
    public void afterCommit(World world) {
        for (LocalVolume volume : world.state.volumes()) {
            StandbyState standby = volume.standby().orElse(StandbyState.EMPTY);
            if (standby.promotion().filter(StandbyState.Promotion::automatic).isEmpty()) {
                promoting.remove(volume.name());
            } else if (promoting.add(volume.name()) && !standby.hasEveryWrite()) {
                Violation.unless(
                        volume.nodes().stream().noneMatch(node -> isAwaited(world, node)),
                        "%s gives up writes although only the daemon of its node is absent",
                        volume.name());
            }
        }
    }

    private static boolean isAwaited(World world, NodeId node) {
        return world.down(node)
                && Optional.ofNullable(world.agents.get(node))
                        .flatMap(agent -> agent.onlyDaemonAbsentSince)
                        .filter(since -> world.now.isBefore(since.plus(WAIT)))
                        .isPresent();
    }
}
