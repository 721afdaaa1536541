package io.stackctl.simulation.operator;

import io.stackctl.backup.BackupSnapshot;
import io.stackctl.backup.BackupSources;
import io.stackctl.backup.PlannedRestore;
import io.stackctl.backup.RestoreOperations;
import io.stackctl.backup.RestorePlanner;
import io.stackctl.backup.RestoreRefusal;
import io.stackctl.cluster.Change;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Task;
import io.stackctl.cluster.TaskKey;
import io.stackctl.simulation.engine.Agent;
import io.stackctl.simulation.engine.World;
import io.stackctl.simulation.invariant.DataStays;
import io.stackctl.simulation.invariant.Invariant;
import io.stackctl.simulation.invariant.Violation;
import io.stackctl.volume.VolumeOperations.Outcome;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Takes and restores backups in the simulated cluster. A snapshot holds the data sets of {@link DataStays}, so that it
 * and the {@link DataLedger} notice a replica that gets the wrong one. No task may start on a partly restored volume.
 */
public final class BackupCommands implements Invariant {
    private static final Duration STEP = Duration.ofSeconds(1);
    private static final int STEPS_UNTIL_STOPPED = 40;

    public final List<BackupSnapshot> snapshots = new ArrayList<>();

    /** The refusal or the warnings of the last restore. */
    public String messages = "";

    private final World world;
    private final DataStays disks;
    private final Map<String, Integer> contents = new TreeMap<>();
    private List<PlannedRestore> swapping = List.of();

    BackupCommands(World world, DataStays disks) {
        this.world = world;
        this.disks = disks;
    }

    boolean backUp(String stack) {
        int before = snapshots.size();
        for (var source : new BackupSources(world.state).all()) {
            var node = source.node().orElseThrow();
            if (source.matches(stack)
                    && source.obstacle().isEmpty()
                    && !world.down(node)
                    && source.names().stream()
                            .noneMatch(name -> agent(node).volumes.lost.containsKey(name))) {
                var id = "%064x".formatted(snapshots.size());
                var tags = new ArrayList<>(source.tags(world.state, "b" + before, true));
                tags.add(BackupSnapshot.tag(BackupSnapshot.TIME, world.now));
                snapshots.add(BackupSnapshot.read("offsite", id, tags).orElseThrow());
                source.names().forEach(name -> contents.put(id + name, disks.data(name, node)));
            }
        }
        return snapshots.size() > before;
    }

    public boolean restore(OperatorCommand.Restore command) {
        return restore(
                new RestorePlanner.Options(
                        command.target(),
                        Optional.empty(),
                        Optional.of(new NodeId("n" + command.node())).filter(_ -> command.node() >= 0),
                        false),
                snapshots,
                command.interrupted());
    }

    public boolean restore(RestorePlanner.Options options, List<BackupSnapshot> selected, boolean interrupted) {
        var state = world.leader.withPendingRequests();
        try {
            var plan = RestorePlanner.plan(state, selected, options);
            messages = String.join("\n", plan.warnings());
            return apply(RestoreOperations.begin(state, state, plan.restores()))
                    && finish(plan.restores(), interrupted);
        } catch (RestoreRefusal refusal) {
            messages = String.valueOf(refusal.getMessage());
            return false;
        }
    }

    boolean finish(List<PlannedRestore> restores, boolean interrupted) {
        for (int i = 0; i < STEPS_UNTIL_STOPPED; i++) {
            world.settle(STEP);
            if (restores.stream().allMatch(one -> one.isIn(world.state) && !world.down(one.node()))
                    && RestoreOperations.tasksYetToStop(world.state, restores).isEmpty()) {
                swapping = restores;
                if (interrupted) {
                    world.leader.change();
                    world.settle(Duration.ofSeconds(35));
                    world.coverage.count("restore resumed");
                    return finish(restores, false);
                }
                restores.forEach(this::swap);
                swapping = List.of();
                Violation.unless(
                        apply(RestoreOperations.commit(world.state, restores)),
                        "a finished restore is refused: %s",
                        messages);
                world.settle(STEP);
                return true;
            }
        }
        swapping = List.of();
        apply(new Outcome.Accepted(RestoreOperations.cancel(world.leader.withPendingRequests(), restores)));
        return false;
    }

    private void swap(PlannedRestore one) {
        for (var task : world.tasks()) {
            Violation.unless(
                    task.phase() != Phase.RUNNING || !mounts(task, one),
                    "volume %s was restored while %s used it",
                    one.volume(),
                    task);
        }
        disks.restored(
                one.volume(),
                one.restore().from(),
                one.node(),
                Objects.requireNonNull(
                        contents.get(one.restore().snapshot() + one.restore().directory())));
        agent(one.node()).volumes.lost.remove(one.volume());
    }

    @Override
    public void beforeStart(World unused, NodeId node, TaskKey key) {
        world.state
                .tasks()
                .get(key)
                .ifPresent(task -> Violation.unless(
                        swapping.stream().noneMatch(one -> mounts(task, one)),
                        "%s starts on a partly restored volume",
                        task));
    }

    private boolean mounts(Task task, PlannedRestore one) {
        return task.node().equals(Optional.of(one.node()))
                && DataStays.volumes(world.state.spec(task.spec()), task.slot())
                        .anyMatch(mount -> mount.name().equals(Optional.of(one.volume())));
    }

    private Agent agent(NodeId node) {
        return Objects.requireNonNull(world.agents.get(node));
    }

    private boolean apply(Outcome outcome) {
        switch (outcome) {
            case Outcome.Accepted(var changes) -> world.leader.request(changes.toArray(Change[]::new));
            case Outcome.Refused(var why) -> messages = why;
        }
        return outcome instanceof Outcome.Accepted;
    }
}
