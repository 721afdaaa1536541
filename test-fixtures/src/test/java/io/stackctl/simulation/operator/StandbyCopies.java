package io.stackctl.simulation.operator;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.LocalVolume;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.StandbyState;
import io.stackctl.simulation.engine.Agent;
import io.stackctl.simulation.engine.World;
import io.stackctl.simulation.invariant.DataStays;
import io.stackctl.simulation.invariant.Invariant;
import io.stackctl.simulation.invariant.Violation;
import io.stackctl.standby.FinalCopies;
import io.stackctl.standby.Promotion;
import io.stackctl.standby.StandbyOperations;
import io.stackctl.standby.StandbyWork;
import io.stackctl.volume.VolumeOperations;
import io.stackctl.volume.VolumeOperations.Outcome;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Does the leader's {@link StandbyWork} on a model of the nodes' disks, one step per second, so that a fault can fall between any two
 * steps. A promotion must find the copy that the cluster announced, and no writer of the old copy that a lease should have stopped.
 */
public final class StandbyCopies implements Invariant {
    private static final Duration STEP = Duration.ofSeconds(1);
    private static final Duration IDLE_POLL = Duration.ofSeconds(4);

    private record Directory(String volume, NodeId node, String copy) {}

    private record Contents(int dataSet, int restores, Instant at) {}

    /** Why the last operation was refused. */
    public String refusal = "";

    /** The nodes on which every copy fails. */
    public final Set<NodeId> broken = new TreeSet<>();

    /** As when a container that is not a task mounts the volume. */
    public boolean switchoversFail;

    /** Whether a container that is not a task can write the volumes, so that no source confirms a final copy. */
    public boolean hasForeignWriter;

    /** As for a busy database, a switchover does not finish its first passes while the volume is in use. */
    public boolean switchoversLag;

    private final World world;
    private final DataStays disks;
    private final DataLedger ledger;
    private final Map<Directory, Contents> directories = new HashMap<>();
    private final Set<String> busy = new TreeSet<>();
    private Instant nextPoll = Instant.MAX;

    /** When a container last ran on each node with each volume. */
    private final Map<Directory, Instant> lastUse = new HashMap<>();

    StandbyCopies(World world, DataStays disks, DataLedger ledger) {
        this.world = world;
        this.disks = disks;
        this.ledger = ledger;
    }

    public boolean promote(String volume, boolean force) {
        return apply(StandbyOperations.beginPromotion(state(), volume, force, world.leader.newId(), world.now));
    }

    @Override
    public void committed(World unused, List<Change> changes) {
        for (Change change : changes) {
            if (change instanceof Change.PutVolume(var volume)
                    && volume.standby().isPresent()) {
                pollWithin(STEP);
            }
        }
    }

    @Override
    public void afterStep(World unused) {
        if (nextPoll.equals(Instant.MAX)) {
            return;
        }
        for (Agent agent : world.agents.values()) {
            agent.containers.forEach((key, container) ->
                    agent.view.tasks().get(key).filter(_ -> container.live()).stream()
                            .flatMap(task -> DataStays.volumes(agent.view.spec(task.spec()), task.slot()))
                            .filter(mount -> !mount.readOnly())
                            .forEach(mount ->
                                    lastUse.put(new Directory(mount.name().orElse(""), agent.node(), ""), world.now)));
        }
    }

    private void pollWithin(Duration delay) {
        Instant due = world.now.plus(delay);
        if (due.isBefore(nextPoll)) {
            nextPoll = due;
            world.at(due, this::poll);
        }
    }

    private void poll() {
        if (world.now.isBefore(nextPoll)) {
            return;
        }
        nextPoll = Instant.MAX;
        ClusterState state = state();
        directories
                .keySet()
                .removeIf(directory ->
                        !StandbyWork.retainedOn(state, directory.node()).contains(directory.volume()));
        StandbyWork.dueInstalls(state)
                .forEach(install -> ifIdle(install.volumes(), () -> then(install.volumes(), () -> install(install))));
        StandbyWork.dueSwitchovers(state, world.now)
                .forEach(move -> ifIdle(move.volumes(), () -> beginSwitchover(move)));
        StandbyWork.dueCopies(state, world.now).forEach(job -> ifIdle(job.volumes(), () -> beginCopy(job)));
        pollWithin(IDLE_POLL);
    }

    private void ifIdle(List<String> volumes, Runnable work) {
        if (Collections.disjoint(busy, volumes)) {
            work.run();
        }
    }

    /** The next step is lost if the leader changes first. */
    private void then(List<String> volumes, Runnable step) {
        int term = world.leader.term;
        busy.addAll(volumes);
        world.after(STEP, () -> {
            volumes.forEach(busy::remove);
            if (term == world.leader.term) {
                step.run();
            }
        });
    }

    private void beginCopy(StandbyWork.CopyJob job) {
        String id = world.leader.newId();
        if (apply(StandbyOperations.beginCopy(state(), job, id, world.now))) {
            then(job.volumes(), () -> copy(job, id));
        }
    }

    private void copy(StandbyWork.CopyJob job, String id) {
        directories
                .keySet()
                .removeIf(directory -> job.volumes().contains(directory.volume())
                        && directory.node().equals(job.to())
                        && !job.keep().equals(Optional.of(directory.copy())));
        if (!canCopy(job.volumes(), job.from(), job.to())) {
            fail(job.volumes(), job.to());
            return;
        }
        for (String volume : job.volumes()) {
            directories.put(
                    new Directory(volume, job.to(), id),
                    new Contents(disks.data(volume, job.from()), disks.restores(volume), world.now));
        }
        boolean noWriters = !hasForeignWriter && FinalCopies.checksWriters(state(), job);
        then(job.volumes(), () -> apply(StandbyOperations.recordCopy(state(), job, id, noWriters, world.now)));
    }

    private void fail(List<String> volumes, NodeId to) {
        apply(StandbyOperations.recordFailure(state(), volumes, to, "simulated failure", world.now));
    }

    private void install(StandbyWork.Install install) {
        if (!isUp(install.node())) {
            apply(StandbyOperations.failPromotion(state(), install, "simulated failure", world.now));
            return;
        }
        var promotion = new Promotion(VolumeOperations.of(state(), install.transfer()));
        if (!apply(StandbyOperations.commitPromotion(state(), install, world.now))) {
            return;
        }
        for (String volume : install.volumes()) {
            Contents copy = directories.remove(new Directory(volume, install.node(), install.copy()));
            if (copy == null) {
                throw new Violation("the announced copy is not on the disk: " + install);
            }
            Violation.unless(
                    !promotion.stored().automatic() || copy.restores() == disks.restores(volume),
                    "a failover undoes a restore of %s",
                    volume);
            checkFenced(volume, promotion);
            StandbyState standby =
                    state().volumes().get(volume).flatMap(LocalVolume::standby).orElseThrow();
            Instant lastWrite = lastUse.getOrDefault(new Directory(volume, promotion.from(), ""), Instant.MIN);
            Violation.unless(
                    !standby.lastFailover().orElseThrow().lossless() || !lastWrite.isAfter(copy.at()),
                    "a failover of %s loses writes, but reports none",
                    volume);
            ledger.failedOver(
                    volume, copy.at(), standby.lastFailover().orElseThrow().dataAt());
            disks.restored(volume, promotion.from(), install.node(), copy.dataSet());
            agent(install.node()).orElseThrow().volumes.lost.remove(volume);
        }
        world.coverage.count(promotion.stored().automatic() ? "automatic failover" : "manual failover");
    }

    private void checkFenced(String volume, Promotion promotion) {
        Agent old = agent(promotion.from()).orElseThrow();
        old.containers.forEach((key, container) -> {
            boolean mustHaveStopped =
                    container.lease.isPresent() || promotion.stored().requiresLeases();
            boolean writes = old.view.tasks().get(key).stream()
                    .flatMap(task -> DataStays.volumes(old.view.spec(task.spec()), task.slot()))
                    .anyMatch(mount -> !mount.readOnly() && mount.name().equals(Optional.of(volume)));
            Violation.unless(
                    !(writes && mustHaveStopped && container.live() && !container.survivedKill),
                    "%s still writes the old copy of %s",
                    key,
                    volume);
        });
    }

    private void beginSwitchover(StandbyWork.Switchover move) {
        LocalVolume first = state().volumes().get(move.volumes().getFirst()).orElseThrow();
        if (switchoversLag && FinalCopies.mayBeInUse(state(), first)) {
            pollWithin(STEP);
            return;
        }
        String id = world.leader.newId();
        if (!switchoversFail
                && canCopy(move.volumes(), move.from(), move.to())
                && apply(VolumeOperations.beginMove(
                        state(), move.volumes().getFirst(), move.from(), move.to(), id, world.now))) {
            then(move.volumes(), () -> continueSwitchover(move, id));
        } else {
            fail(move.volumes(), move.to());
        }
    }

    private void continueSwitchover(StandbyWork.Switchover move, String id) {
        List<LocalVolume> volumes = VolumeOperations.of(state(), id);
        if (volumes.isEmpty() || !canCopy(move.volumes(), move.from(), move.to())) {
            apply(VolumeOperations.abandon(state(), id));
            fail(move.volumes(), move.to());
        } else if (apply(VolumeOperations.commit(state(), id))) {
            volumes.forEach(volume -> disks.moved(world, volume.name(), move.from(), move.to()));
            apply(StandbyOperations.recordSwitchover(state(), move));
            world.coverage.count("switchover");
        } else {
            then(move.volumes(), () -> continueSwitchover(move, id));
        }
    }

    private boolean canCopy(List<String> volumes, NodeId from, NodeId to) {
        return isUp(from)
                && isUp(to)
                && !broken.contains(to)
                && Collections.disjoint(agent(from).orElseThrow().volumes.lost.keySet(), volumes);
    }

    private boolean isUp(NodeId node) {
        return !World.down(state(), node) && agent(node).filter(Agent::up).isPresent();
    }

    private Optional<Agent> agent(NodeId node) {
        return Stream.concat(world.agents.values().stream(), world.gone.stream())
                .filter(agent -> agent.node().equals(node))
                .findFirst();
    }

    private ClusterState state() {
        return world.leader.withPendingRequests();
    }

    public boolean apply(Outcome outcome) {
        switch (outcome) {
            case Outcome.Accepted(var changes) -> world.leader.request(changes.toArray(Change[]::new));
            case Outcome.Refused(var reason) -> refusal = reason;
        }
        return outcome instanceof Outcome.Accepted;
    }
}
