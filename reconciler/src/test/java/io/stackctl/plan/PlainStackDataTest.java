package io.stackctl.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.Desired;
import io.stackctl.cluster.Feature;
import io.stackctl.cluster.LocalVolume;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.Serving;
import io.stackctl.cluster.Status;
import io.stackctl.cluster.Task;
import io.stackctl.problem.Problem;
import io.stackctl.problem.ProblemKind;
import io.stackctl.problem.Problems;
import io.stackctl.reconcile.Observed;
import io.stackctl.reconcile.Reconciler;
import io.stackctl.schedule.Rebalance;
import io.stackctl.spec.AnonymousVolumes;
import io.stackctl.spec.ConcurrentMounts;
import io.stackctl.spec.Immutable;
import io.stackctl.spec.Mode;
import io.stackctl.spec.MountSpec;
import io.stackctl.spec.Namespace;
import io.stackctl.spec.Restart;
import io.stackctl.spec.Rollout;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.StackSpec;
import io.stackctl.spec.project.Colocation;
import io.stackctl.volume.VolumeMount;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What the managers do with the data that nodes report for a plain stack or a standalone service. */
class PlainStackDataTest {
    private static final String DATA = "demo_db.1.data";
    private static final String RENEWED = "demo_db.1-r0123456789ab.data";
    private static final String ENGINE_NAME = "abababababababababababababababababababababababababababababababab";
    private static final NodeId HOME = new NodeId("node-a");
    private static final NodeId OTHER = new NodeId("node-b");

    private final Deploys deploys = new Deploys("node-a", "node-b");
    private int ids;
    private Instant now = Deploys.NOW;

    @BeforeEach
    void useCurrentFormat() {
        deploys.change(new Change.PutSettings(deploys.state()
                .settings()
                .withFormat(Feature.OBSERVED_STORAGE.format())
                .waitingForVolumes(true)));
    }

    @Test
    void recordingDataReplacesNoTaskAndTheNextDeployChangesNothing() {
        run(db(1), DATA, true);

        assertThat(tasks()).hasSize(1);
        assertThat(deploys.state().volumes().get(DATA).orElseThrow().nodes()).containsExactly(HOME);
        assertThat(deploys.accepted(stack(db(1)), Deploys.PLAIN).isEmpty()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {DATA, "abababababababababababababababababababababababababababababababab"})
    void aStartFirstReleaseWaitsForTheWriterOnItsNode(String volume) {
        run(startingFirst(db(1)), volume, true);
        Task old = newest();

        deploys.deploy(stack(startingFirst(db(2))));
        tick();

        assertThat(newest().after()).contains(old.id());
        assertThat(newest().node()).contains(HOME);
    }

    @Test
    void aStartFirstTaskIsWithdrawnIfTheOldTaskTurnsOutToHaveData() {
        run(startingFirst(db(1)), DATA, false);
        Task old = newest();
        deploys.deploy(stack(startingFirst(db(2))));
        tick();
        Task overlapping = newest();
        assertThat(overlapping.after()).isEmpty();

        report(old, DATA, true);

        assertThat(deploys.state().tasks().get(overlapping.key()).filter(Task::shouldRun))
                .isEmpty();
        assertThat(newest().id()).isNotEqualTo(overlapping.id());
    }

    @Test
    void aDrainLeavesATaskWithItsData() {
        run(db(1), DATA, true);
        assertThat(nodeAfterDrain()).isEmpty();
    }

    @Test
    void aDrainLeavesATaskOfAnEarlierVersionWithItsData() {
        run(db(1), ENGINE_NAME, true);
        assertThat(nodeAfterDrain()).isEmpty();
    }

    @Test
    void anEmptyVolumePinsNothing() {
        run(db(1), DATA, false);
        assertThat(deploys.state().volumes()).isEmpty();
        assertThat(nodeAfterDrain()).contains(new NodeId("node-b"));
    }

    @Test
    void aDrainLeavesATaskWithAVolumeThatAnEarlierVersionWouldHaveRenewed() {
        run(db(1), RENEWED, true);

        assertThat(nodeAfterDrain()).isEmpty();
    }

    @Test
    void oneLabelMakesACacheMovable() {
        run(db(1), DATA, true);
        deploys.deploy(stack(disposable(db(1))));
        assertThat(nodeAfterDrain()).contains(new NodeId("node-b"));
    }

    @Test
    void aRenewalStartsTheNextGeneration() {
        run(db(1), DATA, true);
        ServiceSpec before = spec();

        deploys.deploy(
                stack(db(1)),
                new DeployOptions(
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
                        false));

        assertThat(spec().keepsTasksOf(before)).isFalse();
        assertThat(AnonymousVolumes.generationInNames(spec())).isEqualTo(2);
        assertThat(AnonymousVolumes.dataPaths(spec())).isEmpty();
    }

    @Test
    void aProjectContinuesWithTheSameVolume() {
        run(db(1), DATA, true);

        deploys.deploy(stack(AnonymousVolumes.withGeneration(db(1), AnonymousVolumes.FIRST_GENERATION, List.of())));

        assertThat(VolumeMount.of(spec())).extracting(VolumeMount::name).containsExactly(DATA);
    }

    @Test
    void aDrainLeavesATaskWithItsHostDirectory() {
        ServiceSpec db = Specs.mounts(db(1), new MountSpec.Bind("/srv/db", "/data", false, Optional.empty(), false));
        run(db, "/srv/db", true);
        assertThat(nodeAfterDrain()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aGroupStaysWithTheHostDirectoryOfAMember(boolean drained) {
        deploys.deploy(Specs.stack("demo", beside(bound(db(1)), "side"), beside(other("side"), "db")));
        deploys.settle();
        report(tasksOf("demo_db").findFirst().orElseThrow(), "/srv/db", true);
        tasks().forEach(task -> deploys.change(new Change.PutTask(task.serving(Serving.PENDING))));
        Node home = deploys.state().nodes().get(HOME).orElseThrow();

        deploys.change(new Change.PutNode(
                drained
                        ? home.with(Node.Availability.DRAIN, now)
                        : home.with(new Node.NodeStatus(Node.State.DOWN, "", "10.0.0.1"), now)));
        tick();
        now = now.plus(Duration.ofHours(1));
        tick();

        assertThat(tasks()).noneMatch(task -> task.node().equals(Optional.of(OTHER)));
        assertThat(tasksOf("demo_db").flatMap(task -> task.volumeWait().stream()))
                .singleElement()
                .asString()
                .contains("/srv/db on node-a");
    }

    @Test
    void aReplicaStaysWithItsHostDirectoryIfItMountsTheParent() {
        run(bound(db(1)), "/srv/db", true);
        assertThat(nodeAfterOutage()).isEmpty();

        deploys.deploy(stack(Specs.mounts(db(1), new MountSpec.Bind("/srv", "/data", false, Optional.empty(), false))));
        tick();

        assertThat(newest().node()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"node-a", "node-b"})
    void aVolumeThatWouldTakeAReplicaFromItsHostDirectoryIsAHazard(String node) {
        run(bound(db(1)), "/srv/db", true);
        deploys.change(
                new Change.PutVolume(LocalVolume.named("media").with(new NodeId(node), LocalVolume.Copy.CURRENT)));
        var media = new MountSpec.Volume(
                Optional.of("media"), "/media", false, false, Optional.empty(), Immutable.emptyMap(), Optional.empty());
        ServiceSpec both = Specs.mounts(db(1), bound(db(1)).container().mounts().getFirst(), media);

        assertThat(HazardText.tokens(
                        deploys.accepted(stack(both), Deploys.PLAIN).hazards()))
                .isEqualTo(node.equals(HOME.value()) ? List.of() : List.of("detach:/srv/db"));
    }

    @ParameterizedTest
    @CsvSource({"/srv/db, false", "/srv/bd, true"})
    void aRenamedServiceMustKeepItsHostDirectory(String source, boolean hazardous) {
        run(bound(db(1)), "/srv/db", true);
        ServiceSpec renamed = Specs.mounts(
                Specs.image(other("postgres"), "db:1"),
                new MountSpec.Bind(source, "/data", false, Optional.empty(), false));

        assertThat(HazardText.tokens(
                        deploys.accepted(stack(renamed), Deploys.PRUNE).hazards()))
                .isEqualTo(hazardous ? List.of("detach:/srv/db") : List.of());
    }

    @ParameterizedTest
    @ValueSource(strings = {ENGINE_NAME, "/srv/db"})
    void removingTheLabelReplacesTheUnobservedTaskOnItsNode(String storage) {
        ServiceSpec db = startingFirst(storage.startsWith("/") ? bound(db(1)) : db(1));
        run(disposable(db), storage, false);
        Task old = newest();

        deploys.deploy(stack(db));
        tick();

        assertThat(newest().after()).contains(old.id());
        assertThat(newest().node()).contains(HOME);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void movingAVolumeAwayFromItsReplicasHostDataIsAHazard(boolean written) {
        var media = new MountSpec.Volume(
                Optional.of("media"), "/media", false, false, Optional.empty(), Immutable.emptyMap(), Optional.empty());
        run(Specs.mounts(db(1), bound(db(1)).container().mounts().getFirst(), media), "/srv/db", written);

        assertThat(HazardText.tokens(HostDataHazards.ofMove(deploys.state(), List.of("media"), HOME)))
                .isEqualTo(written ? List.of("detach:/srv/db") : List.of());
    }

    private static ServiceSpec beside(ServiceSpec spec, String peer) {
        return Colocation.withPeers(spec.withContainer(spec.container().withLabels(spec.labels())), List.of(peer));
    }

    private static ServiceSpec other(String name) {
        return Specs.service("demo_" + name).withMode(new Mode.Replicated(1)).withLabels(db(1).labels());
    }

    private Stream<Task> tasksOf(String service) {
        return tasks().stream()
                .filter(task -> deploys.state().spec(task.spec()).name().equals(service));
    }

    @Test
    void theLabelAlsoLetsATaskLeaveItsHostDirectory() {
        ServiceSpec db = Specs.mounts(db(1), new MountSpec.Bind("/srv/db", "/data", false, Optional.empty(), false));
        run(db, "/srv/db", true);
        deploys.deploy(stack(disposable(db)));
        assertThat(nodeAfterDrain()).contains(new NodeId("node-b"));
    }

    @ParameterizedTest
    @ValueSource(strings = {DATA, "/srv/db"})
    void noAdviceGivesUpTheDataOfANodeThatIsAliveWithoutASession(String storage) {
        run(storage.equals(DATA) ? db(1) : bound(db(1)), storage, true);
        Node home = deploys.state().nodes().get(HOME).orElseThrow();
        var overloaded = new Node.NodeStatus(Node.State.UNKNOWN, "it is overloaded", "10.0.0.1");
        deploys.change(new Change.PutNode(home.with(overloaded, now)));

        Task old = newest();
        deploys.change(new Change.PutTask(old.reporting(Status.of(Phase.FAILED, now, "failed")
                .withWrittenStorage(old.status().writtenStorage()))));
        tick();
        now = now.plus(Duration.ofMinutes(1));
        tick();

        assertThat(newest().node()).isEmpty();
        assertThat(newest().volumeWait().orElseThrow()).endsWith("node-a, which receives no updates: it is overloaded");
    }

    @Test
    void aReplicaWaitsForTheNodeOfItsHostDirectory() {
        run(bound(db(1)), "/srv/db", true);

        assertThat(nodeAfterOutage()).isEmpty();
        assertThat(newest().volumeWait().orElseThrow()).contains("/srv/db on node-a, which is down");

        deploys.change(new Change.RemoveNode(HOME));
        tick();
        assertThat(newest().node()).contains(new NodeId("node-b"));
    }

    /** A node reports neither an empty directory nor one on a shared file system. */
    @Test
    void aReplicaFailsOverFromADirectoryThatItsNodeDoesNotReport() {
        run(bound(db(1)), "/srv/db", false);

        assertThat(nodeAfterOutage()).contains(new NodeId("node-b"));
    }

    @Test
    void volumeFailoverAlsoLeavesAHostDirectory() {
        deploys.change(new Change.PutSettings(deploys.state().settings().waitingForVolumes(false)));
        run(bound(db(1)), "/srv/db", true);

        assertThat(nodeAfterOutage()).contains(new NodeId("node-b"));
    }

    @Test
    void theNodeOfADirectoryIsRememberedBeyondTheTaskHistory() {
        run(bound(db(1)), "/srv/db", true);
        for (int attempt = 0; attempt <= deploys.state().settings().taskHistory() + 1; attempt++) {
            Task task = newest();
            Phase end = attempt == 0 ? Phase.FAILED : Phase.REJECTED;
            deploys.change(new Change.PutTask(task.reporting(task.status().moved(end, now, "ended"))));
            tick();
            now = now.plus(Duration.ofHours(1));
            tick();
            assertThat(newest().id()).isNotEqualTo(task.id());
            assertThat(newest().node()).contains(HOME);
        }
        assertThat(tasks()).allMatch(task -> task.status().writtenStorage().isEmpty());
    }

    @Test
    void aStartFirstReleaseStopsFirstIfOnlyThatMakesRoomBesideTheDirectory() {
        run(startingFirst(Specs.atMost(bound(db(1)), 1)), "/srv/db", true);
        Task old = newest();

        deploys.deploy(stack(startingFirst(Specs.atMost(bound(db(2)), 1))));
        tick();

        assertThat(newest().after()).contains(old.id());
        assertThat(newest().node()).contains(HOME);
    }

    @Test
    void aRebalanceLeavesAReplicaWithItsHostDirectory() {
        run(bound(db(1)), "/srv/db", true);

        assertThat(Rebalance.staysBecause(deploys.state(), service()))
                .hasValueSatisfying(reason -> assertThat(reason).contains("/srv/db"));
    }

    @Test
    void aRestoreStopsAServiceWhoseHostDirectoryIsLost() {
        run(bound(db(1)), "/srv/db", false);
        assertThat(LostDirectories.of(deploys.state(), (_, _) -> true, now).changes())
                .isEmpty();
        report(newest(), "/srv/db", true);
        assertThat(LostDirectories.of(deploys.state(), (_, _) -> false, now).changes())
                .isEmpty();

        var lost = LostDirectories.of(deploys.state(), (node, _) -> node.equals(HOME), now);
        // The recovery of the volumes may have removed the task already.
        deploys.change(new Change.RemoveTask(newest().key()));
        lost.changes().forEach(deploys::change);

        assertThat(service().stopped()).isTrue();
        assertThat(lost.paths()).containsExactly("/srv/db");
        assertThat(lost.warnings()).singleElement().asString().contains("/srv/db", "stackctl start demo_db");
    }

    @Test
    void aStandaloneServiceKeepsItsDataThroughAnUpdateUnlessItBecomesOneOffWork() {
        createStandalone(standalone(1));
        report(newest(), DATA, true);
        Task old = newest();
        assertThat(deploys.state().volumes().get(DATA).orElseThrow().nodes()).containsExactly(HOME);
        assertThat(tokensOf(update(neverRestarted(standalone(2))))).containsExactly("detach:" + DATA);

        ServicePlans.Outcome.Accepted update = update(startingFirst(standalone(2)));
        assertThat(tokensOf(update)).isEmpty();
        update.changes().forEach(deploys::change);
        tick();

        assertThat(newest().after()).contains(old.id());
        assertThat(newest().node()).contains(HOME);
    }

    @ParameterizedTest
    @ValueSource(strings = {DATA, "abababababababababababababababababababababababababababababababab"})
    void aStandaloneServiceWaitsForTheNodeWithItsData(String volume) {
        createStandalone(standalone(1));
        report(newest(), volume, true);

        assertThat(nodeAfterOutage()).isEmpty();
    }

    @Test
    void oneOffWorkOfAStandaloneServiceLeavesNoVolumeRecord() {
        createStandalone(neverRestarted(standalone(1)));

        report(newest(), DATA, true);

        assertThat(deploys.state().volumes().size()).isZero();
    }

    @Test
    void deletingTheDataOfANeverRestartedStandaloneServiceIsAHazard() {
        ServiceSpec db = neverRestarted(standalone(1));
        ServiceSpec next = neverRestarted(standalone(2));
        createStandalone(db);
        report(newest(), ENGINE_NAME, false);
        assertThat(tokensOf(update(next))).isEmpty();

        report(newest(), ENGINE_NAME, true);

        assertThat(tokensOf(update(next))).containsExactly("detach:demo_db:/data");
        assertThat(tokensOf(update(db.withMode(new Mode.Replicated(0))))).containsExactly("detach:demo_db:/data");
        assertThat(tokensOf(update(db.withMode(new Mode.Replicated(2))))).isEmpty();
        assertThat(tokensOf(update(disposable(next)))).isEmpty();
    }

    private static ServiceSpec standalone(int release) {
        return db(release).withLabels(Immutable.emptyMap()).withNetworks(List.of());
    }

    private static ServiceSpec neverRestarted(ServiceSpec spec) {
        return spec.withRestart(new Restart(Restart.Condition.NONE, Duration.ZERO, 0, Duration.ZERO));
    }

    private void createStandalone(ServiceSpec spec) {
        ((ServicePlans.Outcome.Accepted) ServicePlans.create(deploys.state(), spec, false, deploys.context()))
                .changes()
                .forEach(deploys::change);
        deploys.settle();
    }

    private ServicePlans.Outcome.Accepted update(ServiceSpec spec) {
        return (ServicePlans.Outcome.Accepted)
                ServicePlans.update(deploys.state(), service(), service().version(), spec, false, deploys.context());
    }

    private List<String> tokensOf(ServicePlans.Outcome.Accepted update) {
        ServiceSpec wanted = deploys.state().with(update.changes()).spec(update.service());
        return HazardText.tokens(ServicePlans.hazards(deploys.state(), wanted, update, false));
    }

    private Service service() {
        return deploys.state().services().iterator().next();
    }

    private static ServiceSpec bound(ServiceSpec spec) {
        return Specs.mounts(spec, new MountSpec.Bind("/srv/db", "/data", false, Optional.empty(), false));
    }

    /** The node of the replacement; empty if it waits. */
    private Optional<NodeId> nodeAfterOutage() {
        Task old = newest();
        Node home = deploys.state().nodes().get(HOME).orElseThrow();
        deploys.change(new Change.PutNode(home.with(new Node.NodeStatus(Node.State.DOWN, "", "10.0.0.1"), now)));
        tick();
        now = now.plus(Duration.ofHours(1));
        tick();
        assertThat(newest().id()).isNotEqualTo(old.id());
        return newest().node();
    }

    private static ServiceSpec db(int release) {
        var spec = Specs.service("demo_db")
                .withMode(new Mode.Replicated(1))
                .withLabels(Immutable.sorted(Map.of(Namespace.LABEL, "demo")));
        return spec.withContainer(spec.container().withImage("db:" + release));
    }

    private static ServiceSpec startingFirst(ServiceSpec spec) {
        return spec.withUpdate(spec.update().withOrder(Rollout.Order.START_FIRST));
    }

    private static ServiceSpec disposable(ServiceSpec spec) {
        var labels = new TreeMap<>(spec.labels());
        labels.put(MountSpec.Volume.DISPOSABLE_LABEL, "true");
        return spec.withLabels(labels);
    }

    private static StackSpec stack(ServiceSpec service) {
        return Specs.stack("demo", service);
    }

    private void run(ServiceSpec spec, String storage, boolean written) {
        deploys.deploy(stack(spec));
        deploys.settle();
        report(newest(), storage, written);
    }

    private void report(Task task, String storage, boolean written) {
        Task current = deploys.state().tasks().get(task.key()).orElseThrow();
        var byPath = Immutable.sorted(Map.of("/data", storage));
        Status status =
                storage.startsWith("/") ? current.status() : current.status().withAnonymousVolumes(byPath);
        deploys.change(new Change.PutTask(current.reporting(written ? status.withWrittenStorage(byPath) : status)));
        tick();
    }

    /** The node of the replacement; empty if it waits. */
    private Optional<NodeId> nodeAfterDrain() {
        // A task that does not serve is replaced without waiting for its turn.
        Task old = newest().serving(Serving.PENDING);
        deploys.change(new Change.PutTask(old));
        deploys.change(new Change.PutNode(
                deploys.state().nodes().get(HOME).orElseThrow().with(Node.Availability.DRAIN, Deploys.NOW)));
        tick();
        assertThat(newest().id()).isNotEqualTo(old.id());
        return newest().node();
    }

    private void tick() {
        for (int round = 0; round < 3; round++) {
            var observed = new Observed(now, Deploys.NOW, Immutable.emptyMap());
            deploys.apply(Reconciler.tick(deploys.state(), observed, () -> "tick" + ++ids)
                    .changes());
        }
    }

    private List<Task> tasks() {
        return deploys.state()
                .tasks()
                .values()
                .sorted(Comparator.comparing(Task::creationOrder))
                .toList();
    }

    private Task newest() {
        return tasks().getLast();
    }

    private ServiceSpec spec() {
        return deploys.state().spec(deploys.state().services().iterator().next());
    }

    @ParameterizedTest
    @ValueSource(strings = {DATA, "/srv/db"})
    void aReplicaThatFirstWritesAsADrainStopsItReturnsToItsNode(String storage) {
        run(storage.equals(DATA) ? db(1) : bound(db(1)), storage, false);
        Task old = newest();
        assertThat(nodeAfterDrain()).contains(OTHER);
        Task elsewhere = newest();
        moveTo(elsewhere, Phase.READY);
        assertThat(current(old).occupiesSlot()).isFalse();

        end(old, storage);

        assertThat(current(elsewhere).shouldRun()).isFalse();
        moveTo(elsewhere, Phase.SHUTDOWN);
        Task returned = newest();
        assertThat(returned.node()).contains(HOME);
        assertThat(returned.occupiesSlot()).isTrue();
        deploys.change(new Change.PutTask(returned.withDesiredState(Desired.RUNNING)));
        moveTo(returned, Phase.RUNNING);
        assertThat(current(returned).shouldRun()).isTrue();
        assertThat(leftBehind()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {DATA, "/srv/db"})
    void dataThatALostNodeReportsTooLateIsAProblemUntilItIsGivenUp(String storage) {
        ServiceSpec db = storage.equals(DATA) ? db(1) : bound(db(1));
        run(db, storage, false);
        Task old = newest();
        Node home = deploys.state().nodes().get(HOME).orElseThrow();
        assertThat(nodeAfterOutage()).contains(OTHER);
        moveTo(newest(), Phase.RUNNING);

        now = now.plusSeconds(1);
        deploys.change(new Change.PutNode(home));
        end(old, storage);

        assertThat(newest().node()).contains(OTHER);
        assertThat(leftBehind()).singleElement().satisfies(problem -> {
            assertThat(problem.message()).contains(storage + " on node-a");
            assertThat(problem.remedy().text())
                    .contains(
                            storage.equals(DATA)
                                    ? "stackctl volume move --use-existing " + DATA + " node-a"
                                    : "node.hostname == node-a");
        });
        if (storage.equals(DATA)) {
            deploys.change(new Change.PutVolume(
                    deploys.state().volumes().get(DATA).orElseThrow().without(HOME)));
        } else {
            deploys.deploy(stack(disposable(db)));
        }
        tick();
        assertThat(leftBehind()).isEmpty();
        assertThat(deploys.state().volumes())
                .noneMatch(volume -> volume.copies().containsKey(HOME));
    }

    @ParameterizedTest
    @ValueSource(strings = {DATA, "/srv/db"})
    void theLabelReleasesATaskThatWaitsForALostNode(String storage) {
        ServiceSpec db = storage.equals(DATA) ? db(1) : bound(db(1));
        run(db, storage, true);
        assertThat(nodeAfterOutage()).isEmpty();
        assertThat(newest().volumeWait().orElseThrow())
                .containsSubsequence(
                        "bring the node back", "io.stackctl.disposable=true", "discards its data from then on");

        deploys.deploy(stack(disposable(db)));
        tick();

        assertThat(newest().node()).contains(OTHER);
    }

    @Test
    void aNodeThatReturnsAfterDaysStillReportsWhatItsTaskWrote() {
        run(db(1), DATA, false);
        Task old = newest();
        Node home = deploys.state().nodes().get(HOME).orElseThrow();
        assertThat(nodeAfterOutage()).contains(OTHER);
        moveTo(newest(), Phase.RUNNING);
        now = now.plus(Duration.ofDays(2));
        tick();
        assertThat(current(old).phase()).isEqualTo(Phase.ORPHANED);
        Status report =
                Status.of(Phase.SHUTDOWN, now, "shutdown").withWrittenStorage(Immutable.sorted(Map.of("/data", DATA)));

        deploys.change(new Change.PutNode(home));
        deploys.change(new Change.PutTask(current(old).applyStatusReport(report).orElseThrow()));
        tick();

        assertThat(leftBehind()).hasSize(1);
        assertThat(current(old).applyStatusReport(report)).isEmpty();
    }

    @Test
    void aReadOnlyMountReleasesATaskThatWaitsForItsHostDirectory() {
        run(bound(db(1)), "/srv/db", true);
        assertThat(nodeAfterOutage()).isEmpty();

        StackPlan plan = deploys.deploy(
                stack(Specs.mounts(db(1), new MountSpec.Bind("/srv/db", "/data", true, Optional.empty(), false))));
        tick();

        assertThat(plan.hazards()).isEmpty();
        assertThat(newest().node()).contains(OTHER);
    }

    @ParameterizedTest
    @ValueSource(strings = {"/srv/db", "/etc/pihole"})
    void aReplicaWithoutTasksStillKnowsTheNodeOfItsHostDirectory(String directory) {
        run(
                Specs.mounts(db(1), new MountSpec.Bind(directory, "/data", false, Optional.empty(), false)),
                directory,
                true);
        deploys.change(new Change.PutNode(
                deploys.state().nodes().get(HOME).orElseThrow().with(Node.Availability.PAUSE, now)));

        deploys.change(new Change.RemoveTask(newest().key()));
        tick();

        assertThat(newest().node()).isEmpty();
        assertThat(newest().volumeWait().orElseThrow()).contains(directory + " on node-a, which is paused");
    }

    @ParameterizedTest
    @CsvSource({"/srv/other, /data, true", "/srv/db, /moved, true", "/srv/db, /data/, false", "/srv/db/, /data, false"})
    void unmountingAWrittenHostDirectoryIsAHazard(String source, String target, boolean hazardous) {
        run(bound(db(1)), "/srv/db", true);

        StackPlan plan = deploys.accepted(
                stack(Specs.mounts(db(1), new MountSpec.Bind(source, target, false, Optional.empty(), false))),
                Deploys.PLAIN);

        assertThat(HazardText.tokens(plan.hazards())).isEqualTo(hazardous ? List.of("detach:/srv/db") : List.of());
        assertThat(plan.hazards())
                .allMatch(hazard -> hazard.remedies().getFirst().endsWith(":  - /srv/db:/data"));
    }

    @Test
    void unmountingAnEmptyHostDirectoryIsNoHazard() {
        run(bound(db(1)), "/srv/db", false);

        assertThat(deploys.accepted(stack(db(1)), Deploys.PLAIN).hazards()).isEmpty();
    }

    @Test
    void aConcurrentVolumeWithDataLetsTasksOverlap() {
        run(startingFirst(db(1)), DATA, true);

        StackPlan plan = deploys.deploy(stack(ConcurrentMounts.with(startingFirst(db(2)), "/data")));
        tick();

        assertThat(plan.hazards()).isEmpty();
        assertThat(newest().after()).isEmpty();
        assertThat(newest().node()).contains(HOME);
    }

    private List<Problem> leftBehind() {
        return Problems.of(deploys.state(), now).active().stream()
                .filter(problem -> problem.kind() == ProblemKind.DATA_LEFT_BEHIND)
                .toList();
    }

    private Task current(Task task) {
        return deploys.state().tasks().get(task.key()).orElseThrow();
    }

    private void moveTo(Task task, Phase phase) {
        current(task)
                .applyStatusReport(Status.of(phase, now, "reported"))
                .map(Change.PutTask::new)
                .ifPresent(deploys::change);
        tick();
    }

    /** Reports the task's end together with its first write. */
    private void end(Task task, String storage) {
        Status ended = current(task).status().moved(Phase.SHUTDOWN, now, "ended");
        deploys.change(new Change.PutTask(current(task)
                .serving(Serving.OUT)
                .withDesiredState(Desired.SHUTDOWN)
                .reporting(ended.withWrittenStorage(Immutable.sorted(Map.of("/data", storage))))));
        tick();
    }
}
