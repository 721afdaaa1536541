package io.stackctl.simulation.operator;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.NodeId;
import io.stackctl.fixtures.NodeBuilder;
import io.stackctl.simulation.engine.FaultInjector;
import io.stackctl.simulation.engine.World;
import io.stackctl.simulation.invariant.DataStays;
import io.stackctl.simulation.invariant.Violation;
import io.stackctl.standby.StandbyStatus;
import io.stackctl.volume.VolumeAdoption;
import io.stackctl.volume.VolumeCondition;
import io.stackctl.volume.VolumeOperations;
import io.stackctl.volume.VolumeOperations.Outcome;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Runs the {@code volume} commands against the simulated cluster, and tells {@link DataStays} what they did. */
final class VolumeCommands {
    private static final Duration STEP = Duration.ofSeconds(1);
    private static final int STEPS_UNTIL_STOPPED = 40;

    private final World world;
    final DataStays model = new DataStays();

    VolumeCommands(World world) {
        this.world = world;
        world.invariants.add(model);
    }

    boolean failover(boolean enabled) {
        model.failover(enabled);
        world.leader.request(new Change.PutSettings(
                world.leader.withPendingRequests().settings().waitingForVolumes(!enabled)));
        return true;
    }

    boolean create(String volume, int node) {
        var agent = world.agents.get(new NodeId("n" + node));
        if (agent == null) {
            return false;
        }
        agent.volumes.foreign.put(volume, VolumeAdoption.EngineVolumeState.DATA);
        model.created(volume, agent.node());
        return true;
    }

    /** The models know only local data, so the volume must have a recorded copy that failover cannot abandon. */
    boolean createSharedNamesake(String volume) {
        var state = world.leader.withPendingRequests();
        if (location(volume).isEmpty() || !state.settings().waitsForVolumes()) {
            return false;
        }
        var copies = state.volumes().get(volume).orElseThrow().copies();
        var node = state.nodes()
                .values()
                .filter(other -> !copies.containsKey(other.id()))
                .findFirst();
        node.ifPresent(found -> world.leader.request(new Change.PutNode(NodeBuilder.withSharedVolumes(found, volume))));
        return node.isPresent();
    }

    /** Tasks that are already prepared keep their volume, as the engine does not delete one that a container holds. */
    boolean lose(String volume) {
        var agent = location(volume).map(node -> world.agents.get(node));
        agent.ifPresent(found -> found.volumes.lost.put(volume, VolumeCondition.MISSING));
        return agent.isPresent();
    }

    boolean takeDown(OperatorCommand.VolumeNodeDown down) {
        Optional<NodeId> node = down.standby()
                ? Optional.ofNullable(StandbyStatus.all(world.state, world.now).get(down.volume()))
                        .flatMap(StandbyStatus::node)
                : location(down.volume());
        int index = node.map(List.copyOf(world.agents.keySet())::indexOf).orElse(-1);
        return index >= 0
                && FaultInjector.ofFaults(world, world.now.plusSeconds(down.seconds()))
                        .takeDown(index);
    }

    private boolean isLost(String volume, NodeId node) {
        var agent = world.agents.get(node);
        return agent == null || agent.volumes.lost.containsKey(volume);
    }

    boolean forget(String volume) {
        return forget(volume, location(volume));
    }

    boolean forget(String volume, Optional<NodeId> copy) {
        boolean done = copy.filter(
                        node -> apply(VolumeOperations.forget(world.leader.withPendingRequests(), volume, node)))
                .isPresent();
        if (done) {
            model.forgotten(volume);
            world.agents.values().forEach(agent -> agent.volumes.lost.remove(volume));
        }
        return done;
    }

    /** An interrupted move is left as it is, and has to expire. */
    boolean move(OperatorCommand.MoveVolume move) {
        return move(move.volume(), location(move.volume()), new NodeId("n" + move.node()), move.interrupted());
    }

    boolean move(String name, Optional<NodeId> from, NodeId to, boolean interrupted) {
        var id = world.leader.newId();
        if (from.isEmpty()
                || isLost(name, from.get())
                || !apply(VolumeOperations.beginMove(
                        world.leader.withPendingRequests(), name, from.get(), to, id, world.now))) {
            return false;
        }
        return interrupted || finish(id, from.get(), volume -> model.moved(world, volume, from.get(), to));
    }

    /** The tasks give up the data on {@code from}. If no location is recorded, the target's copy becomes the first. */
    boolean useExisting(String name, Optional<NodeId> from, NodeId to) {
        var id = world.leader.newId();
        var state = world.leader.withPendingRequests();
        Outcome begun = from.map(source -> VolumeOperations.beginSwitch(state, name, source, to, id, world.now))
                .orElseGet(() -> VolumeOperations.beginImport(state, name, to, id, world.now));
        return apply(begun) && finish(id, from.orElse(to), model::forgotten);
    }

    private boolean finish(String id, NodeId from, Consumer<String> beforeCommit) {
        for (int i = 0; i < STEPS_UNTIL_STOPPED; i++) {
            world.settle(STEP);
            var volumes = VolumeOperations.of(world.state, id);
            if (!world.down(from) && VolumeOperations.stopping(world.state, id).isEmpty() && !volumes.isEmpty()) {
                volumes.forEach(volume -> beforeCommit.accept(volume.name()));
                Violation.unless(apply(VolumeOperations.commit(world.state, id)), "a finished move is refused");
                world.coverage.count("volume moved");
                return true;
            }
            apply(VolumeOperations.renew(world.state, id, world.now));
        }
        apply(VolumeOperations.abandon(world.leader.withPendingRequests(), id));
        return false;
    }

    private Optional<NodeId> location(String volume) {
        return world.leader
                .withPendingRequests()
                .volumes()
                .get(volume)
                .flatMap(known -> known.nodes().stream().findFirst());
    }

    private boolean apply(Outcome outcome) {
        if (outcome instanceof Outcome.Accepted(var changes)) {
            world.leader.request(changes.toArray(Change[]::new));
        }
        return outcome instanceof Outcome.Accepted;
    }
}
