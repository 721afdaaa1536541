package io.stackctl.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.Feature;
import io.stackctl.cluster.LocalVolume;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.Slot;
import io.stackctl.cluster.Status;
import io.stackctl.cluster.Task;
import io.stackctl.cluster.TaskKey;
import io.stackctl.cluster.Unwritten;
import io.stackctl.cluster.reason.ListeningPorts;
import io.stackctl.problem.Problem;
import io.stackctl.problem.ProblemKind;
import io.stackctl.problem.Problems;
import io.stackctl.reconcile.Observed;
import io.stackctl.reconcile.Reconciler;
import io.stackctl.schedule.Rebalance;
import io.stackctl.spec.ConfigSpec;
import io.stackctl.spec.ContentVersion;
import io.stackctl.spec.FileReference;
import io.stackctl.spec.Immutable;
import io.stackctl.spec.Mode;
import io.stackctl.spec.MountSpec;
import io.stackctl.spec.PortSpec;
import io.stackctl.spec.Rollout;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.StackSpec;
import io.stackctl.spec.archive.ArchiveConfigs;
import io.stackctl.spec.project.SourceLabel;
import io.stackctl.volume.VolumeNames;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Where tasks run with a project's files, before and after they write them. The test plays the agents. */
class ProjectCopiesTest {
    private static final Rollout UNSET = Specs.ROLLOUT.withUnset(true, true);
    private static final Map<String, String> DIRECTORY = Map.of(MountSpec.Volume.SHARED_LABEL, "true");
    private static final Map<String, String> FILE = Map.of(SourceLabel.FILE_LABEL, "true");
    private static final Map<String, String> SYNCED_FILE =
            Map.of(SourceLabel.FILE_LABEL, "true", MountSpec.Volume.SHARED_LABEL, "true");
    private static final Map<String, String> FORMER_FILE = Map.of(
            SourceLabel.FILE_LABEL,
            "true",
            MountSpec.Volume.SHARED_LABEL,
            "true",
            MountSpec.Volume.DISPOSABLE_LABEL,
            "true");

    private final Deploys deploys = new Deploys();
    private final Set<NodeId> written = new TreeSet<>();
    private final Set<TaskKey> writingAsTheyStop = new TreeSet<>();
    private final Set<NodeId> startedOn = new TreeSet<>();
    private boolean ranOnSeveralNodes;
    private boolean overlapped;
    private boolean observes = true;
    private Instant now = Deploys.NOW;
    private int ids;

    @BeforeEach
    void createCluster() {
        int format = Feature.OBSERVED_STORAGE.format();
        deploys.change(new Change.PutSettings(
                deploys.state().settings().withFormat(format).waitingForVolumes(true)));
        for (String name : List.of("a", "b", "c")) {
            Node node = Deploys.node(name);
            Node.Description old = node.description();
            deploys.change(new Change.PutNode(node.with(
                    new Node.Description(
                            name,
                            old.platform(),
                            old.nanoCpus(),
                            old.memoryBytes(),
                            old.generic(),
                            format,
                            old.engine()),
                    now)));
        }
    }

    @Test
    void aReleaseStartsFirstOnTheSameNode() {
        NodeId home = deploy(service("web", 1, FILE)).getFirst();

        assertThat(deploy(Specs.image(service("web", 1, FILE), "web:2"))).containsExactly(home);
        assertThat(overlapped).isTrue();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void anUnwrittenCopyIsLeftWithoutATrace(boolean lost) {
        NodeId home = deploy(service("web", 1, DIRECTORY)).getFirst();

        List<NodeId> nodes = lost ? setState(home, Node.State.DOWN) : drain(home);

        assertThat(nodes).hasSize(1).doesNotContain(home);
        assertThat(volume().copies()).containsOnlyKeys(nodes);
        assertThat(volume().isUnwritten()).isTrue();
        assertThat(problems()).doesNotContain(ProblemKind.DATA_LEFT_BEHIND, ProblemKind.VOLUME_WAIT);
    }

    @Test
    void aWrittenCopyHoldsItsReplicaAlsoAfterAStop() {
        NodeId home = deploy(service("web", 1, FILE)).getFirst();
        writingAsTheyStop.add(running().getFirst().key());
        deploy(service("web", 0, FILE));
        drain(home);

        assertThat(deploy(service("web", 1, FILE))).isEmpty();
    }

    @Test
    void aCopyThatNoNodeObservesCountsAsWritten() {
        observes = false;
        NodeId home = deploy(service("web", 1, FILE)).getFirst();

        assertThat(drain(home)).containsExactly(home);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aTaskThatWritesAsItIsDrainedReturns(boolean isFile) {
        NodeId home = deploy(service("web", 1, isFile ? FILE : DIRECTORY)).getFirst();
        writingAsTheyStop.add(running().getFirst().key());

        assertThat(drain(home)).containsExactly(home);
        assertThat(startedOn).containsExactly(home);
        assertThat(volume().copies()).containsOnlyKeys(home);
    }

    @Test
    void aLostNodeThatReturnsWithWritesIsAProblem() {
        NodeId home = deploy(service("web", 1, FILE)).getFirst();
        setState(home, Node.State.DOWN);
        written.add(home);

        setState(home, Node.State.READY);

        assertThat(problems()).contains(ProblemKind.DATA_LEFT_BEHIND);
        assertThat(volume().copies()).containsEntry(home, LocalVolume.Copy.RETIRED);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void thoseWhoShareADirectoryMoveTogether(boolean lost) {
        List<NodeId> before = deploy(service("web", 3, DIRECTORY), service("worker", 1, DIRECTORY));
        NodeId home = before.getFirst();
        assertThat(before).containsOnly(home);

        List<NodeId> after = lost ? setState(home, Node.State.DOWN) : drain(home);

        assertThat(after).hasSize(4).containsOnly(after.getFirst()).doesNotContain(home);
        assertThat(ranOnSeveralNodes).isFalse();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3})
    void oneLateWriteReturnsAllWhoShareADirectory(int writer) {
        NodeId home = deploy(service("web", 3, DIRECTORY), service("worker", 1, DIRECTORY))
                .getFirst();
        writingAsTheyStop.add(running().get(writer).key());

        assertThat(drain(home)).hasSize(4).containsOnly(home);
        assertThat(startedOn).containsExactly(home);
    }

    @Test
    void aConstraintTakesTheOtherServiceAlong() {
        NodeId home = deploy(service("web", 1, DIRECTORY), service("worker", 2, DIRECTORY))
                .getFirst();

        List<NodeId> after = deploy(
                Specs.constrained(service("web", 1, DIRECTORY), "node.hostname!=" + home.value()),
                service("worker", 2, DIRECTORY));

        assertThat(after).hasSize(3).containsOnly(after.getFirst()).doesNotContain(home);
        assertThat(ranOnSeveralNodes).isFalse();
    }

    @Test
    void aDirectoryStaysWithAServiceThatOtherDataHolds() {
        ServiceSpec db = service("db", 1, DIRECTORY);
        var data = new MountSpec.Volume(
                Optional.of("data"), "/data", false, false, Optional.empty(), Immutable.emptyMap(), Optional.empty());
        NodeId home = deploy(Specs.mounts(db, db.container().mounts().getFirst(), data), service("web", 1, DIRECTORY))
                .getFirst();

        assertThat(drain(home)).containsExactly(home, home);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void replicasSpreadAndEachStaysWithWhatItHasWritten(boolean former) {
        Map<String, String> file = former ? FORMER_FILE : FILE;
        assertThat(deploys.accepted(stack(service("web", 2, file)), Deploys.PLAIN)
                        .hazards())
                .isEmpty();
        List<NodeId> nodes = deploy(service("web", 2, file));
        assertThat(nodes).doesNotHaveDuplicates();
        written.add(nodes.getLast());
        run();

        assertThat(deploy(Specs.image(service("web", 3, file), "web:2")))
                .as("a further replica joins the written copy")
                .containsExactly(nodes.getFirst(), nodes.getLast(), nodes.getLast());
        assertThat(drain(nodes.getLast())).containsExactly(nodes.getFirst(), nodes.getLast(), nodes.getLast());
    }

    @Test
    void servicesWithOneTaskMeetAtTheirFile() {
        List<NodeId> nodes = deploy(service("web", 1, FILE), service("worker", 1, FILE));

        assertThat(nodes).hasSize(2).containsOnly(nodes.getFirst());
    }

    @Test
    void syncJoinsTheOneWrittenCopy() {
        List<NodeId> nodes = deploy(service("web", 3, FILE));
        written.add(nodes.getLast());
        run();

        assertThat(deploy(service("web", 3, SYNCED_FILE))).hasSize(3).containsOnly(nodes.getLast());
    }

    @Test
    void syncNeedsAChoiceBetweenWrittenCopies() {
        written.addAll(deploy(service("web", 2, FILE)));
        run();

        assertThat(deploys.refused(stack(service("web", 2, SYNCED_FILE))))
                .singleElement()
                .asString()
                .contains("volume move --use-existing");
    }

    @Test
    void aRebalanceMovesOnlyWhileTheFileIsUnwritten() {
        drain(new NodeId("b"));
        drain(new NodeId("c"));
        deploy(service("web", 2, FILE));
        deploys.change(new Change.PutNode(node(new NodeId("b")).with(Node.Availability.ACTIVE, now)));
        List<Service> services = deploys.state().services().values().toList();

        Rebalance.of(deploys.state(), services, now)
                .forEach(move -> deploys.change(new Change.PutTask(move.task().leavingForBalance())));
        assertThat(run()).hasSize(2).doesNotHaveDuplicates();

        written.add(new NodeId("a"));
        run();
        assertThat(Rebalance.staysBecause(deploys.state(), services.getFirst())).isPresent();
    }

    @Test
    void onlyAWrittenMountIsAHazardToRemove() {
        NodeId home = deploy(service("web", 1, FILE)).getFirst();
        StackSpec without = Specs.stack("demo", Specs.service("demo_web").withMode(new Mode.Replicated(1)));
        assertThat(deploys.accepted(without, Deploys.PLAIN).hazards()).isEmpty();

        written.add(home);
        run();

        assertThat(HazardText.tokens(deploys.accepted(without, Deploys.PLAIN).hazards()))
                .containsExactly("detach:conf");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theLabelOrAReadOnlyBindReleasesAWaitingTask(boolean label) {
        ServiceSpec web = service("web", 1, FILE);
        NodeId home = deploy(web).getFirst();
        written.add(home);
        run();
        assertThat(setState(home, Node.State.DOWN)).isEmpty();
        assertThat(deploys.state().tasks().values().flatMap(task -> task.volumeWait().stream()))
                .singleElement()
                .asString()
                .contains(":ro", "discards its data from then on");

        ServiceSpec released = label
                ? Specs.labels(web, MountSpec.Volume.DISPOSABLE_LABEL, "true")
                : Specs.mounts(web, mount(FILE, true));

        assertThat(deploy(released)).hasSize(1).doesNotContain(home);
        assertThat(volume().copies()).containsKey(home);
    }

    @Test
    void aWrittenFileWithTheLabelIsDisposableForEveryRule() {
        ServiceSpec web = service("web", 1, FILE);
        written.add(deploy(web).getFirst());
        run();
        ServiceSpec labelled = Specs.labels(web, MountSpec.Volume.DISPOSABLE_LABEL, "true");
        assertThat(deploys.accepted(stack(labelled), Deploys.PLAIN).hazards()).isEmpty();
        deploy(labelled);

        StackSpec without = Specs.stack("demo", Specs.service("demo_web").withMode(new Mode.Replicated(1)));
        assertThat(deploys.accepted(without, Deploys.PLAIN).hazards()).isEmpty();
        assertThat(VolumeNames.nonDisposable(labelled, new Slot.Replica(1))).isEmpty();
    }

    private static ServiceSpec service(String name, int replicas, Map<String, String> labels) {
        ServiceSpec spec = Specs.mounts(
                Specs.service("demo_" + name).withMode(new Mode.Replicated(replicas)), mount(labels, false));
        var files = new FileReference("files", Optional.empty(), "/conf", "0", "0", ArchiveConfigs.SYNCED);
        return spec.withContainer(spec.container().withFiles(List.of(), List.of(files)))
                .withPorts(name.equals("web") ? List.of(Specs.port(8080, 80, PortSpec.PublishMode.INGRESS)) : List.of())
                .withUpdate(UNSET)
                .withRollback(UNSET);
    }

    private static MountSpec mount(Map<String, String> kind, boolean readOnly) {
        var labels = new TreeMap<>(kind);
        labels.put(SourceLabel.LABEL, "./conf");
        return new MountSpec.Volume(
                Optional.of("conf"), "/conf", readOnly, true, Optional.empty(), labels, Optional.empty());
    }

    private static StackSpec stack(ServiceSpec... services) {
        var driver = Optional.of(ArchiveConfigs.DRIVER);
        var config = new ConfigSpec(
                "files", Immutable.emptyMap(), Optional.of(new ContentVersion("v1").templated(driver)), driver);
        return Specs.with(Specs.stack("demo", services), List.of(), List.of(config));
    }

    private List<NodeId> deploy(ServiceSpec... services) {
        deploys.deploy(stack(services));
        return run();
    }

    private List<NodeId> drain(NodeId id) {
        deploys.change(new Change.PutNode(node(id).with(Node.Availability.DRAIN, now)));
        return run();
    }

    private List<NodeId> setState(NodeId id, Node.State state) {
        deploys.change(new Change.PutNode(node(id).with(new Node.NodeStatus(state, "", "10.0.0.1"), now)));
        return run();
    }

    /** Lets the cluster settle, and returns the nodes of the running tasks. */
    private List<NodeId> run() {
        for (int round = 0; round < 120; round++) {
            now = now.plusSeconds(1);
            var nodes = new TreeMap<NodeId, Observed.NodeObservation>();
            deploys.state()
                    .nodes()
                    .keys()
                    .filter(this::isUp)
                    .forEach(id -> nodes.put(
                            id,
                            new Observed.NodeObservation(true, deploys.state().revision(), now)));
            deploys.apply(Reconciler.tick(deploys.state(), new Observed(now, Deploys.NOW, nodes), () -> "tick" + ++ids)
                    .changes());
            deploys.state()
                    .tasks()
                    .values()
                    .filter(task ->
                            task.alive() && task.node().filter(this::isUp).isPresent())
                    .toList()
                    .forEach(this::act);
            List<Task> running = running();
            ranOnSeveralNodes |= running.stream().map(Task::node).distinct().count() > 1;
            overlapped |= running.stream()
                            .map(task -> List.of(task.service(), task.slot()))
                            .distinct()
                            .count()
                    < running.size();
        }
        return running().stream().map(task -> task.node().orElseThrow()).toList();
    }

    private void act(Task task) {
        NodeId node = task.node().orElseThrow();
        Phase phase = switch (task.desired()) {
            case READY -> Phase.READY;
            case RUNNING, COMPLETE -> Phase.RUNNING;
            case SHUTDOWN, REMOVE -> Phase.SHUTDOWN;
        };
        if (phase == Phase.RUNNING) {
            startedOn.add(node);
        } else if (phase == Phase.SHUTDOWN && writingAsTheyStop.contains(task.key())) {
            written.add(node);
        }
        Status status = Status.of(phase, now, "reported").withPorts(new ListeningPorts(List.of(80), List.of()));
        if (observes && (phase == Phase.RUNNING || task.hasRun())) {
            status = written.contains(node)
                    ? status.withWrittenStorage(Immutable.sorted(Map.of("/conf", "conf")))
                            .withUnwritten(Immutable.emptyMap())
                    : status.withUnwritten(Immutable.sorted(Map.of("/conf", Unwritten.ORIGINAL)));
        }
        task.applyStatusReport(status).ifPresent(reported -> deploys.change(new Change.PutTask(reported)));
    }

    private List<Task> running() {
        return deploys.state()
                .tasks()
                .values()
                .filter(task -> task.phase() == Phase.RUNNING
                        && task.node().filter(this::isUp).isPresent())
                .sorted(Comparator.comparing(Task::service).thenComparing(Task::slot))
                .toList();
    }

    private boolean isUp(NodeId id) {
        return node(id).status().state() == Node.State.READY;
    }

    private Node node(NodeId id) {
        return deploys.state().nodes().get(id).orElseThrow();
    }

    private LocalVolume volume() {
        return deploys.state().volumes().get("conf").orElseThrow();
    }

    private List<ProblemKind> problems() {
        return Problems.of(deploys.state(), now).active().stream()
                .map(Problem::kind)
                .toList();
    }
}
