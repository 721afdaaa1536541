package io.stackctl.node.store;

import static io.stackctl.node.store.ReleasedSamples.CLUSTER;
import static io.stackctl.node.store.ReleasedSamples.backup;
import static io.stackctl.node.store.ReleasedSamples.upgraded;
import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.Applied;
import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.LocalVolume;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.Task;
import io.stackctl.cluster.Transaction;
import io.stackctl.node.control.loop.CronEvaluator;
import io.stackctl.node.control.loop.RandomIds;
import io.stackctl.reconcile.Observed;
import io.stackctl.reconcile.Reconciler;
import io.stackctl.rollout.IgnoredFailures;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs the reconciler on the state that each release stored, as the first leader after an upgrade does. */
@Tag("store") // That process has the optimizing compiler, which derives the backups' keys much faster.
class ReleasedTasksTest {
    private static final String SAMPLES = "io.stackctl.node.store.ReleasedSamples#names";

    /** Longer than the samples' monitor periods and restart delays. */
    private static final Duration WATCHED = Duration.ofMinutes(1);

    @ParameterizedTest
    @MethodSource(SAMPLES)
    void anUpgradeReplacesNoTask(String sample) {
        ClusterState stored = backup(sample);

        assertThat(liveTasks(stored)).isNotEmpty();
        assertThat(liveTasks(reconcile(upgraded(stored)))).isEqualTo(liveTasks(stored));
    }

    @Test
    void aNewLeaderAmongOldManagersReplacesNoTask() {
        ClusterState stored = backup(CLUSTER);

        assertThat(liveTasks(reconcile(stored))).isEqualTo(liveTasks(stored));
    }

    @Test
    void theFirstReleaseLacksWhatTheStagesFillIn() {
        ClusterState stored = backup("57e800e");

        assertThat(stored.networks().values())
                .isNotEmpty()
                .allMatch(network -> network.vxlan().isEmpty());
        assertThat(stored.services().values())
                .allMatch(service -> service.addresses().isEmpty());
        assertThat(stored.volumes().values()).isEmpty();
    }

    @ParameterizedTest
    @MethodSource(SAMPLES)
    void everyNetworkHasAVxlanIdAndEveryServiceItsVirtualIps(String sample) {
        ClusterState stored = backup(sample);

        ClusterState state = reconcile(upgraded(stored));

        assertThat(state.networks()
                        .values()
                        .map(network -> network.vxlan().orElseThrow().id()))
                .doesNotHaveDuplicates();
        for (var network : stored.networks()) {
            network.vxlan()
                    .ifPresent(vxlan -> assertThat(state.networks()
                                    .get(network.id())
                                    .orElseThrow()
                                    .vxlan())
                            .contains(vxlan));
        }
        for (Service before : stored.services()) {
            Service service = service(state, before.name());
            assertThat(service.addresses().entrySet())
                    .containsAll(before.addresses().entrySet());
            if (!service.preDeploy()) {
                assertThat(service.addresses())
                        .as(service.name())
                        .hasSameSizeAs(state.spec(service).networks());
            }
        }
    }

    @ParameterizedTest
    @MethodSource(SAMPLES)
    void aVolumeIsLocatedWhereItsTaskRuns(String sample) {
        ClusterState state = reconcile(upgraded(backup(sample)));

        String stack = sample.equals(CLUSTER) ? "store" : "shop";
        Task writer = runningTask(state, stack + (sample.equals("57e800e") ? "_web" : "_db"));
        assertThat(volume(state, stack + "_data").nodes())
                .containsExactly(writer.node().orElseThrow());
    }

    @ParameterizedTest
    @MethodSource(SAMPLES)
    void aVolumeHasItsOwner(String sample) {
        ClusterState state = reconcile(upgraded(backup(sample)));

        String stack = sample.equals(CLUSTER) ? "store" : "shop";
        assertThat(volume(state, stack + "_data").owner()).contains(stack);
    }

    @Test
    void aStandbyKeepsItsCopy() {
        ClusterState stored = backup(CLUSTER);
        var copy = volume(stored, "store_data").standby().orElseThrow().copy();

        LocalVolume volume = volume(reconcile(upgraded(stored)), "store_data");

        assertThat(copy).isPresent();
        assertThat(volume.standby().orElseThrow().copy()).isEqualTo(copy);
    }

    @Test
    void anIgnoredFailureStaysIgnored() {
        ClusterState state = reconcile(upgraded(backup(CLUSTER)));

        assertThat(state.tasks().of(service(state, "migrated_migrate").id()).values())
                .noneMatch(Task::alive)
                .filteredOn(task -> task.phase() == Phase.FAILED)
                .singleElement()
                .matches(IgnoredFailures::isFinished);
    }

    /** Without the record of the repair, the failed release would bring back the database that crashes. */
    @Test
    void aReleaseKeepsItsRepairWhenItsCommandFails() {
        ClusterState stored = upgraded(backup(CLUSTER));
        Task database = runningTask(stored, "repaired_db");
        Task command = runningTask(stored, "repaired_web-pre-deploy");
        Task failed = command.reporting(command.status()
                .withPhase(Phase.FAILED, stored.at(), command.status().activity()));

        ClusterState state = reconcile(stored.with(new Change.PutTask(failed)));

        assertThat(state.stacks().values().filter(stack -> stack.name().equals("repaired")))
                .singleElement()
                .matches(stack -> stack.current().orElseThrow().restores().isPresent(), "is rolled back");
        assertThat(runningTask(state, "repaired_db").key()).isEqualTo(database.key());
        assertThat(state.spec(service(state, "repaired_db"))).isEqualTo(stored.spec(database.spec()));
    }

    /** Ticks for {@link #WATCHED}, while every node is connected and reports nothing new. */
    private static ClusterState reconcile(ClusterState stored) {
        ClusterState state = stored;
        for (int second = 0; second < WATCHED.toSeconds(); second++) {
            Instant now = stored.at().plusSeconds(second);
            var nodes = new TreeMap<NodeId, Observed.NodeObservation>();
            for (var node : state.nodes()) {
                nodes.put(node.id(), new Observed.NodeObservation(true, state.revision(), now));
            }
            var observed = new Observed(now, stored.at(), nodes).with(new CronEvaluator());
            var changes = Reconciler.tick(state, observed, new RandomIds()).changes();
            var transaction = new Transaction(state.revision(), now, "tick", List.of(), changes, List.of());
            state = ((Applied.Ok) state.apply(transaction)).state();
        }
        return state;
    }

    /** What decides whether a task's container keeps running and serving. */
    private static List<String> liveTasks(ClusterState state) {
        return state.services()
                .values()
                .flatMap(service -> state.tasks().of(service.id()).values())
                .filter(Task::alive)
                .map(task -> List.of(task.key(), task.node(), task.desired(), task.serving(), task.addresses()) + " "
                        + state.spec(task.spec()))
                .toList();
    }

    private static Task runningTask(ClusterState state, String service) {
        return state.tasks()
                .of(service(state, service).id())
                .values()
                .filter(task -> task.phase() == Phase.RUNNING && task.shouldRun())
                .findFirst()
                .orElseThrow();
    }

    private static Service service(ClusterState state, String name) {
        return state.services()
                .values()
                .filter(service -> service.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    private static LocalVolume volume(ClusterState state, String name) {
        return state.volumes().get(name).orElseThrow();
    }
}
