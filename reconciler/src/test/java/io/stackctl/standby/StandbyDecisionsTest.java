package io.stackctl.standby;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.Attempts;
import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterSettings;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.CreationOrder;
import io.stackctl.cluster.Desired;
import io.stackctl.cluster.Feature;
import io.stackctl.cluster.LocalVolume;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Progress;
import io.stackctl.cluster.Revision;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.ServiceId;
import io.stackctl.cluster.Serving;
import io.stackctl.cluster.Slot;
import io.stackctl.cluster.SpecKey;
import io.stackctl.cluster.SpecVersion;
import io.stackctl.cluster.StandbyState;
import io.stackctl.cluster.Status;
import io.stackctl.cluster.Task;
import io.stackctl.cluster.TaskId;
import io.stackctl.cluster.TaskKey;
import io.stackctl.problem.Problem;
import io.stackctl.problem.ProblemKind;
import io.stackctl.problem.Problems;
import io.stackctl.schedule.Nodes;
import io.stackctl.schedule.Specs;
import io.stackctl.spec.Immutable;
import io.stackctl.spec.StandbyPolicy;
import io.stackctl.volume.VolumeOperations.Outcome;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests {@link PromotionRules} and {@link StandbyWork} for a volume on node a that has its standby on node b. */
class StandbyDecisionsTest {
    private static final Instant START = Instant.parse("2030-01-01T00:00:00Z");
    private static final NodeId A = new NodeId("a");
    private static final NodeId B = new NodeId("b");
    private static final ServiceId SERVICE = new ServiceId("db");
    private static final SpecVersion VERSION = new SpecVersion(1);
    private static final List<String> VOLUMES = List.of("data");
    private static final StandbyState COPIED =
            StandbyState.EMPTY.withCopy(Optional.of(new StandbyState.Copy("copy", "b", START, false)));

    private ClusterState state = ClusterState.EMPTY;

    @BeforeEach
    void createCluster() {
        var labels = Map.of(StandbyPolicy.LABEL + "/data", "interval=60s; failover=auto; max_age=300s");
        apply(new Change.PutSettings(ClusterSettings.INITIAL.withFormat(Feature.MINIMUM_FORMAT)));
        apply(new Change.PutNode(node(A)));
        apply(new Change.PutNode(node(B)));
        apply(new Change.PutSpec(
                new SpecKey(SERVICE, VERSION), Specs.localVolume("data").withLabels(Immutable.sorted(labels))));
        apply(new Change.PutService(new Service(
                SERVICE,
                Optional.empty(),
                "service",
                VERSION,
                Optional.empty(),
                Progress.SETTLED,
                List.of(),
                START,
                START,
                false)));
        store(COPIED);
    }

    @Test
    void aCopyIsDueAfterTheIntervalWhileTheSourceIsUp() {
        assertThat(StandbyWork.dueCopies(state, START.plusSeconds(59))).isEmpty();
        assertThat(StandbyWork.dueCopies(state, START.plusSeconds(60)))
                .containsExactly(new StandbyWork.CopyJob(VOLUMES, A, B, Optional.of("copy")));
        lose(A);
        assertThat(StandbyWork.dueCopies(state, START.plusSeconds(60))).isEmpty();
    }

    @Test
    void aCopyThatHangsIsAProblemOnceTheStandbyIsStale() {
        assertThat(Problems.of(state, START.plusSeconds(300)).active())
                .noneMatch(problem -> problem.message().contains("stale standby"));
        assertThat(Problems.of(state, START.plusSeconds(301)).active())
                .anyMatch(problem -> problem.message().contains("stale standby"));
    }

    @Test
    void aFailedCopyKeepsItsDataAndIsRetriedAfterADelay() {
        store(StandbyState.EMPTY.withFailure(
                Optional.of(new StandbyState.Failure(StandbyState.Step.COPY, "b", START, 2, "disk full"))));
        assertThat(StandbyWork.retainedOn(state, B)).containsExactly("data");
        assertThat(StandbyWork.dueCopies(state, START.plusSeconds(9))).isEmpty();
        assertThat(StandbyWork.dueCopies(state, START.plusSeconds(10)))
                .containsExactly(new StandbyWork.CopyJob(VOLUMES, A, B, Optional.empty()));
    }

    @Test
    void anUnrecordedCopyIsKeptOnceTheSourceIsRemoved() {
        store(StandbyState.EMPTY);
        assertThat(StandbyWork.retainedOn(state, B)).isEmpty();
        apply(new Change.RemoveNode(A));
        assertThat(StandbyWork.retainedOn(state, B)).containsExactly("data");
    }

    @Test
    void aDrainSwitchesOverToAStandbyThatIsUp() {
        assertThat(StandbyWork.dueSwitchovers(state, START)).isEmpty();
        apply(new Change.PutNode(node(A).with(Node.Availability.DRAIN, START)));
        assertThat(StandbyWork.dueSwitchovers(state, START)).containsExactly(new StandbyWork.Switchover(VOLUMES, A, B));
        lose(B);
        assertThat(StandbyWork.dueSwitchovers(state, START)).isEmpty();
    }

    @Test
    void aMissingImageHoldsBackASwitchoverButNeitherCopiesNorAFailover() {
        apply(new Change.PutNode(node(A).with(Node.Availability.DRAIN, START)));
        accept(GroupImages.recordCheck(state, "data", B, Optional.of("no image")));

        Instant later = START.plusSeconds(60);
        var job = StandbyWork.dueCopies(state, later).getFirst();
        accept(StandbyOperations.beginCopy(state, job, "next", later));
        accept(StandbyOperations.recordCopy(state, job, "next", false, later));
        assertThat(StandbyWork.dueSwitchovers(state, later)).isEmpty();
        assertThat(standbyProblems()).singleElement().asString().endsWith("no image");
        ClusterState drained = state;
        lose(A);
        assertThat(againstAutomatic(later)).isEmpty();

        state = drained;
        accept(GroupImages.recordCheck(state, "data", B, Optional.empty()));
        assertThat(StandbyWork.dueSwitchovers(state, later)).hasSize(1);
        assertThat(standbyProblems()).noneMatch(message -> message.contains("image"));
    }

    @Test
    void onlyAFailoverThatLostWritesRecommendsAnExport() {
        assertThat(failoverAdvice(false)).containsSubsequence("later writes", "volume export", "volume rm");
        assertThat(failoverAdvice(true))
                .contains("no write was lost", "volume rm")
                .doesNotContain("volume export");
    }

    @Test
    void anOutdatedStandbyDoesNotMakeTheRemovalOfItsSourceSafe() {
        assertThat(OnlyCopies.removalWarning(state, A)).isEmpty();
        store(COPIED.afterReplacementOn("a"));
        assertThat(OnlyCopies.removalWarning(state, A).orElse("")).contains("only copy of volume data");
    }

    @Test
    void aCopyStopsAgingWhenTheSourceIsLost() {
        lose(A);
        store(COPIED.withSourceLostAt(Optional.of(START.plusSeconds(300))));
        assertThat(againstAutomatic(START.plusSeconds(900))).isEmpty();
        store(COPIED.withSourceLostAt(Optional.of(START.plusSeconds(301))));
        assertThat(againstAutomatic(START.plusSeconds(900))).contains("older than max_age");
    }

    @Test
    void anOutdatedCopyIsPromotedOnlyByForce() {
        lose(A);
        store(COPIED.afterReplacementOn("a"));
        assertThat(againstAutomatic(START)).contains("no complete copy");
        assertNeedsForce("imported or restored");
    }

    @Test
    void aWriterThatMayStillRunIsOverriddenOnlyByForce() {
        apply(new Change.PutTask(new Task(
                new TaskKey(SERVICE, new TaskId("writer")),
                VERSION,
                new Slot.Replica(1),
                Optional.of(A),
                Desired.RUNNING,
                Status.of(Phase.RUNNING, START, "started"),
                Serving.PENDING,
                new CreationOrder(new Revision(1), 0),
                START,
                Optional.empty(),
                START,
                Attempts.NONE,
                List.of(),
                Optional.empty())));
        assertThat(againstAutomatic(START)).contains("may still be running");
        assertNeedsForce("loses no writes");
        lose(A);
        assertThat(againstAutomatic(START)).contains("no lease stops it");
        assertNeedsForce("no lease stops it");
    }

    @Test
    void aStandbyThatIsDownIsNeverPromoted() {
        lose(A);
        lose(B);
        assertThat(againstAutomatic(START)).isEqualTo(StandbyText.cannotRun(state, B));
        assertRefused(promote(true), "not ready");
    }

    @Test
    void aPromotionInstallsTheCopyOnlyAfterFencing() {
        lose(A);
        ((Outcome.Accepted) promote(false)).changes().forEach(this::apply);
        assertRefused(promote(true), "is being moved, restored or promoted");
        assertThat(StandbyWork.dueInstalls(state)).isEmpty();
        Promotion.all(state).getFirst().markFenced().forEach(this::apply);
        assertThat(StandbyWork.dueInstalls(state))
                .containsExactly(new StandbyWork.Install(VOLUMES, B, "copy", "transfer"));
    }

    private String againstAutomatic(Instant now) {
        var group = StandbyGroups.located(state).getFirst();
        return PromotionRules.againstAutomatic(state, new StandbyTargets(state), group, now)
                .orElse("");
    }

    private String failoverAdvice(boolean lossless) {
        store(OldCopies.afterFailover(COPIED, new StandbyState.Failover("b", "a", START, START, lossless)));
        apply(new Change.PutVolume(state.volumes().get("data").orElseThrow().with(B, LocalVolume.Copy.RETIRED)));
        return Problems.of(state, START).active().stream()
                .filter(problem -> problem.kind() == ProblemKind.VOLUME_FAILOVER)
                .map(problem -> problem.message() + "; " + problem.remedy().text())
                .findFirst()
                .orElseThrow();
    }

    private void accept(Outcome outcome) {
        ((Outcome.Accepted) outcome).changes().forEach(this::apply);
    }

    private List<String> standbyProblems() {
        return Problems.of(state, START).active().stream()
                .filter(problem -> problem.kind() == ProblemKind.STANDBY)
                .map(Problem::message)
                .toList();
    }

    private Outcome promote(boolean force) {
        return PromotionRules.beginManually(state, "data", force, "transfer", START);
    }

    private void assertNeedsForce(String reason) {
        assertRefused(promote(false), reason);
        assertThat(promote(true)).isInstanceOf(Outcome.Accepted.class);
    }

    private static void assertRefused(Outcome outcome, String reason) {
        assertThat(outcome)
                .isInstanceOfSatisfying(
                        Outcome.Refused.class,
                        refused -> assertThat(refused.reason()).contains(reason));
    }

    private static Node node(NodeId id) {
        return Nodes.node(id.value());
    }

    private void lose(NodeId id) {
        apply(new Change.PutNode(Nodes.in(node(id), Node.State.DOWN)));
    }

    private void store(StandbyState standby) {
        apply(new Change.PutVolume(
                LocalVolume.named("data").with(A, LocalVolume.Copy.CURRENT).withStandby(Optional.of(standby))));
    }

    private void apply(Change change) {
        state = state.with(change);
    }
}
