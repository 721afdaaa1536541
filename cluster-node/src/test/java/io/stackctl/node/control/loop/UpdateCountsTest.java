package io.stackctl.node.control.loop;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.Applied;
import io.stackctl.cluster.Change;
import io.stackctl.cluster.CreationOrder;
import io.stackctl.cluster.Desired;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Progress;
import io.stackctl.cluster.ServiceId;
import io.stackctl.cluster.Serving;
import io.stackctl.cluster.SpecVersion;
import io.stackctl.cluster.Status;
import io.stackctl.cluster.Task;
import io.stackctl.cluster.Transaction;
import io.stackctl.fixtures.LargeCluster;
import io.stackctl.fixtures.SpecBuilder;
import io.stackctl.fixtures.node.MemoryStore;
import io.stackctl.reconcile.Observed;
import io.stackctl.reconcile.Reconciler;
import io.stackctl.reconcile.Tick;
import io.stackctl.reconcile.TickCache;
import io.stackctl.spec.Rollout;
import io.stackctl.view.DesiredNodeStates;
import io.stackctl.view.Frontend;
import io.stackctl.view.ViewGuard;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Counts the updates that a change causes in a large cluster. Every revision is a round of its own. */
final class UpdateCountsTest {
    private static final ServiceId UPDATED = LargeCluster.serviceId(0);
    private static final int REPLICAS = 12;
    private static final int BATCHES = 4;

    private final MemoryStore store = new MemoryStore();
    private final Publisher publisher = new Publisher(new ControlLoop(
            store,
            new RandomIds(),
            InstantSource.system(),
            System::nanoTime,
            () -> (_, _, _) -> new Tick(List.of(), Optional.empty()),
            Throwable::printStackTrace));
    private final TickCache tickCache = new TickCache();
    private Instant now = Instant.EPOCH;
    private int lastId;

    @AfterEach
    void close() {
        publisher.close();
        store.close();
    }

    @ParameterizedTest
    @CsvSource({"100, 0", "400, 0", "100, 1", "400, 1"})
    void aNodeWithoutAChangedTaskGetsAtMostTwoUpdatesPerBatch(int nodes, int publishing) {
        publisher.restored(new LargeCluster(nodes, 1, 2, REPLICAS, publishing).state());
        var bystander = LargeCluster.nodeId(REPLICAS);
        startUpdate(publishing > 0);
        var sent = new TreeMap<NodeId, DesiredNodeStates>();
        publisher.state().nodes().keys().forEach(node -> sent.put(node, publisher.nodeStates()));
        int updates = 0;
        for (int step = 0; step < 200 && isRolling(); step++) {
            var before = publisher.nodeStates();
            reconcile(sent);
            var round = publisher.latest();
            if (!backends(before).equals(backends(round.nodeStates()))) {
                assertThat(round.lastUrgent()).isEqualTo(round.revision());
            }
            var known = Objects.requireNonNull(sent.get(bystander)).desiredState(bystander);
            sent.replaceAll((node, last) -> publisher.mayDefer(round, node, last) ? last : round.nodeStates());
            boolean caughtUp = Objects.requireNonNull(sent.get(bystander))
                    .state()
                    .revision()
                    .equals(round.revision());
            updates += caughtUp && round.concerns(known, known.revision()) && isRolling() ? 1 : 0;
        }

        assertThat(isRolling()).isFalse();
        assertThat(publisher.state().tasks().of(UPDATED).values().filter(Task::alive))
                .hasSize(REPLICAS)
                .noneMatch(task -> task.version().equals(SpecVersion.FIRST));
        assertThat(updates).isBetween(BATCHES, 2 * BATCHES);
    }

    @Test
    void aRoundConcernsTheSameNodesAsAllChangesHoweverManyRoundsTheyMissed() {
        var cluster = new LargeCluster(6, 3, 1, 2, 0);
        publisher.restored(cluster.state());
        var history = new ArrayList<>(List.of(publisher.latest()));
        var answers = new ArrayList<Boolean>();
        for (int i = 0; i < 6; i++) {
            commit(List.of(new Change.PutTask(cluster.task(i % 3, i / 3, 0, Serving.PENDING))));
            var round = publisher.latest().following(history.getLast().revision());
            for (var node : publisher.state().nodes()) {
                for (var sent : history) {
                    var known = sent.nodeStates().desiredState(node.id());
                    boolean expected = round.changes().concern(known);
                    answers.add(expected);
                    assertThat(history)
                            .filteredOn(checked -> !checked.changes().concern(known))
                            .isNotEmpty()
                            .allMatch(checked -> round.concerns(known, checked.revision()) == expected);
                }
            }
            history.add(round);
        }
        assertThat(answers).contains(true, false);
    }

    @ParameterizedTest
    @ValueSource(ints = {200, 2_000})
    void markingNodesDownRebuildsNoViewOfATaskOrService(int nodes) {
        var before = new LargeCluster(nodes, 1, 10, nodes / 10, 1).state();
        var changes = before.nodes()
                .values()
                .limit(nodes / 10)
                .<Change>map(node -> new Change.PutNode(node.with(
                        new Node.NodeStatus(Node.State.DOWN, "", node.status().address()), now)))
                .toList();
        var after = before.with(changes);
        var rebuilt = new ArrayList<ServiceId>();

        var next = DesiredNodeStates.of(before).next(after, changes, new ViewGuard() {
            @Override
            public <T> T attempt(ServiceId service, BooleanSupplier needed, Supplier<T> work, Supplier<T> fallback) {
                rebuilt.add(service);
                return work.get();
            }
        });

        assertThat(rebuilt).isEmpty();
        var survivor = LargeCluster.nodeId(nodes - 1);
        assertThat(next.desiredState(survivor))
                .isEqualTo(DesiredNodeStates.of(after).desiredState(survivor));
    }

    private static List<Object> backends(DesiredNodeStates nodeStates) {
        return List.of(
                nodeStates.common().services(),
                nodeStates.common().frontends().stream().map(Frontend::backends).toList());
    }

    private boolean isRolling() {
        return publisher.state().services().get(UPDATED).orElseThrow().progress() instanceof Progress.Rolling;
    }

    private void startUpdate(boolean published) {
        var service = publisher.state().services().get(UPDATED).orElseThrow();
        var builder = SpecBuilder.service(service.name())
                .replicas(REPLICAS)
                .image("new")
                .on("stack0")
                .update(SpecBuilder.rollout(REPLICAS / BATCHES, Rollout.Order.STOP_FIRST, Rollout.OnFailure.PAUSE));
        var spec = (published ? builder.published(80, service.ports().getFirst().published()) : builder).build();
        var start = new CreationOrder(publisher.state().revision().next(), 0);
        var rolling = new Progress.Rolling(Progress.Direction.FORWARD, now, start, Optional.empty(), REPLICAS);
        var moved = service.moved(service.version().next(), rolling, now);
        commit(List.of(new Change.PutSpec(moved.spec(), spec), new Change.PutService(moved)));
    }

    /** Commits the agents' reports together with the tick that follows them, as the control loop does. */
    private void reconcile(Map<NodeId, DesiredNodeStates> applied) {
        var state = publisher.state();
        var changes = new ArrayList<Change>();
        state.tasks()
                .values()
                .filter(task -> task.node().isPresent() && task.alive() && task.phase() != goal(task))
                .flatMap(task -> task.applyStatusReport(Status.of(goal(task), now, "")).stream())
                .forEach(task -> changes.add(new Change.PutTask(task)));
        var nodes = new TreeMap<NodeId, Observed.NodeObservation>();
        applied.forEach((node, last) ->
                nodes.put(node, new Observed.NodeObservation(true, last.state().revision(), now)));
        var tick = Reconciler.tick(
                state.with(changes), new Observed(now, Instant.EPOCH, nodes), () -> "task" + ++lastId, tickCache);
        changes.addAll(tick.changes());
        if (changes.isEmpty()) {
            now = tick.wakeAt().orElseThrow();
        } else {
            commit(changes);
        }
    }

    private static Phase goal(Task task) {
        if (!task.shouldRun()) {
            return Phase.SHUTDOWN;
        }
        return task.desired() == Desired.READY ? Phase.READY : Phase.RUNNING;
    }

    private void commit(List<Change> changes) {
        var before = publisher.state();
        var transaction = new Transaction(before.revision(), now, "test", List.of(), changes, List.of());
        publisher.applied(before, ((Applied.Ok) before.apply(transaction)).state(), transaction);
    }
}
