package io.stackctl.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Slot;
import io.stackctl.cluster.Status;
import io.stackctl.cluster.Task;
import io.stackctl.reconcile.Observed;
import io.stackctl.reconcile.Reconciler;
import io.stackctl.spec.AnonymousVolumes;
import io.stackctl.spec.Immutable;
import io.stackctl.spec.Mode;
import io.stackctl.spec.MountSpec;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.StackSpec;
import io.stackctl.volume.VolumeMount;
import io.stackctl.volume.VolumeScheduler;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Deploys services whose image has a {@code VOLUME}, of which only the tasks' reports tell. */
class AnonymousVolumePlannerTest {
    private static final String ENGINE_NAME = "ab".repeat(32);
    private static final DeployOptions RENEW = new DeployOptions(
            false,
            false,
            Optional.empty(),
            Optional.empty(),
            10,
            Optional.empty(),
            true,
            Optional.empty(),
            List.of(),
            ReportedInputs.NONE,
            List.of(),
            false);

    private final Deploys deploys = new Deploys("node-a", "node-b", "node-c");
    private int ids;

    @BeforeEach
    void recordLocations() {
        deploys.change(new Change.PutSettings(deploys.state().settings().waitingForVolumes(true)));
    }

    @Test
    void eachReplicaStaysWithTheVolumeOfItsImageThroughUpdates() {
        run(project(db(1)), "demo_db.1.data");
        var homes = tasks().stream().map(Task::node).toList();
        assertThat(deploys.accepted(project(db(1)), Deploys.PLAIN).isEmpty()).isTrue();

        assertThat(deploys.deploy(project(db(2))).dataLoss()).isEmpty();

        assertThat(volumes()).containsExactly("demo_db.1.data", "demo_db.2.data");
        assertThat(List.of(node(1), node(2))).isEqualTo(homes).doesNotHaveDuplicates();
    }

    @Test
    void aDeployThatDoesNotRequestToKeepTheVolumesStillKeepsThem() {
        run(project(db(1)), "demo_db.1.data");

        assertThat(deploys.accepted(plain(db(1)), Deploys.PLAIN).isEmpty()).isTrue();
    }

    @Test
    void aRenewalReplacesTheTasksAndNamesTheOldVolumes() {
        run(project(db(1)), "demo_db.1.data");
        var before = spec();

        var plan = deploys.deploy(project(db(1)), RENEW);

        assertThat(spec().keepsTasksOf(before)).isFalse();
        assertThat(plan.dataLoss())
                .extracting(DataLoss::kind, DataLoss::volume)
                .containsExactly(
                        tuple(DataLoss.Kind.DETACHED, "demo_db.1.data"),
                        tuple(DataLoss.Kind.DETACHED, "demo_db.2.data"));
        report("demo_db.1-v2.data");
        assertThat(volumes()).containsExactly("demo_db.1-v2.data", "demo_db.2-v2.data");
        assertThat(deploys.accepted(project(db(1)), Deploys.PLAIN).isEmpty()).isTrue();
    }

    @Test
    void aRenewalLeavesAServiceWithoutAnonymousVolumesAlone() {
        deploys.deploy(project(db(1)));
        deploys.settle();

        assertThat(deploys.accepted(project(db(1)), RENEW).isEmpty()).isTrue();
    }

    @Test
    void aNamedVolumeAtThePathDetachesTheAnonymousOnes() {
        run(project(db(1)), "demo_db.1.data");

        var plan = deploys.deploy(project(Specs.mounts(db(1), volume(Optional.of("demo_data")))));

        assertThat(volumes()).containsExactly("demo_data");
        assertThat(plan.dataLoss()).extracting(DataLoss::volume).containsExactly("demo_db.1.data", "demo_db.2.data");
    }

    @Test
    void aRemovedStackFindsItsVolumesAgain() {
        run(project(db(1)), "demo_db.1.data");
        var homes = tasks().stream().map(Task::node).toList();
        tasks().forEach(task -> deploys.change(new Change.RemoveTask(task.key())));
        deploys.state().services().keys().forEach(id -> deploys.change(new Change.RemoveService(id)));
        deploys.state().stacks().keys().forEach(id -> deploys.change(new Change.RemoveStack(id)));
        deploys.state().networks().keys().forEach(id -> deploys.change(new Change.RemoveNetwork(id)));

        assertThat(deploys.deploy(project(db(1))).dataLoss()).isEmpty();

        assertThat(List.of(node(1), node(2))).isEqualTo(homes);
    }

    @Test
    void theFirstProjectDeployOfARunningServiceKeepsItsNodesAlsoForARollback() {
        run(plain(db(1)), ENGINE_NAME);
        var before = spec();
        var homes = tasks().stream().map(Task::node).toList();
        assertThat(deploys.state().volumes()).isEmpty();

        assertThat(deploys.deploy(project(db(1))).dataLoss()).isEmpty();
        tick();

        assertThat(spec().keepsTasksOf(before)).isFalse();
        assertThat(List.of(node(1), node(2))).isEqualTo(homes);
        assertThat(deploys.state().specs().values())
                .hasSize(2)
                .allMatch(spec -> AnonymousVolumes.paths(spec).contains("/data"));
    }

    @Test
    void thePlanNamesTheVolumesThatGoWithTheirTasks() {
        run(plain(db(1).withLabels(Immutable.sorted(Map.of(MountSpec.Volume.DISPOSABLE_LABEL, "true")))), ENGINE_NAME);
        var discarded = tuple(DataLoss.Kind.DISCARDED, "demo_db:/data", "stackctl cp demo_db:/data .");

        for (var plan : List.of(
                deploys.accepted(plain(db(2)), Deploys.PLAIN),
                deploys.accepted(plain(db(1).withMode(new Mode.Replicated(1))), Deploys.PLAIN),
                deploys.accepted(plain(Specs.service("demo_other")), Deploys.PRUNE),
                deploys.accepted(project(db(1)), RENEW),
                deploys.accepted(project(Specs.mounts(db(1), volume(Optional.of("demo_data")))), Deploys.PLAIN))) {
            assertThat(plan.dataLoss())
                    .extracting(DataLoss::kind, DataLoss::subject, DataLoss::recovery)
                    .containsExactly(discarded);
        }
        assertThat(deploys.accepted(plain(db(1).withMode(new Mode.Replicated(3))), Deploys.PLAIN)
                        .dataLoss())
                .isEmpty();
    }

    @Test
    void aTaskThatEndedUnderAnEarlierVersionCanReportItsVolumes() {
        run(plain(db(1)), ENGINE_NAME);
        var ended = Status.of(Phase.COMPLETE, Deploys.NOW, "finished");
        var report = ended.withAnonymousVolumes(Immutable.sorted(Map.of("/data", ENGINE_NAME)));

        var received =
                tasks().getFirst().reporting(ended).applyStatusReport(report).orElseThrow();

        assertThat(received.status()).isEqualTo(report);
        assertThat(received.applyStatusReport(report)).isEmpty();
    }

    private static ServiceSpec db(int release) {
        var spec = Specs.service("demo_db").withMode(new Mode.Replicated(2));
        return spec.withContainer(spec.container().withImage("db:" + release));
    }

    private static MountSpec volume(Optional<String> name) {
        return new MountSpec.Volume(
                name, "/data", false, false, Optional.empty(), Immutable.emptyMap(), Optional.empty());
    }

    private static StackSpec plain(ServiceSpec service) {
        return Specs.stack("demo", service);
    }

    private static StackSpec project(ServiceSpec service) {
        return plain(AnonymousVolumes.withGeneration(service, AnonymousVolumes.FIRST_GENERATION, List.of()));
    }

    private void run(StackSpec stack, String volume) {
        deploys.deploy(stack);
        report(volume);
    }

    private void report(String volume) {
        deploys.settle();
        for (var task : tasks()) {
            deploys.change(new Change.PutTask(
                    task.reporting(task.status().withAnonymousVolumes(Immutable.sorted(Map.of("/data", volume))))));
        }
        tick();
    }

    private void tick() {
        var observed = new Observed(Deploys.NOW, Deploys.NOW, Immutable.emptyMap());
        deploys.apply(
                Reconciler.tick(deploys.state(), observed, () -> "tick" + ++ids).changes());
    }

    private List<Task> tasks() {
        return deploys.state()
                .tasks()
                .values()
                .sorted(Comparator.comparing(Task::slot))
                .toList();
    }

    private ServiceSpec spec() {
        return deploys.state().spec(deploys.state().services().iterator().next());
    }

    private List<String> volumes() {
        return VolumeMount.of(spec()).stream().map(VolumeMount::name).toList();
    }

    private Optional<NodeId> node(int slot) {
        return new VolumeScheduler(deploys.state()).onlyNode(deploys.state(), spec(), new Slot.Replica(slot));
    }
}
