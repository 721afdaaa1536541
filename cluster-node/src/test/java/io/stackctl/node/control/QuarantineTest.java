package io.stackctl.node.control;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Desired;
import io.stackctl.cluster.Quarantine;
import io.stackctl.cluster.RequestId;
import io.stackctl.cluster.RequestResult;
import io.stackctl.cluster.Revision;
import io.stackctl.cluster.SpecVersion;
import io.stackctl.cluster.Stack;
import io.stackctl.cluster.StackRevision;
import io.stackctl.cluster.Task;
import io.stackctl.cluster.Workload;
import io.stackctl.fixtures.SpecBuilder;
import io.stackctl.node.control.containment.Bug;
import io.stackctl.node.control.loop.Message;
import io.stackctl.node.control.loop.Outcome;
import io.stackctl.node.control.loop.Request;
import io.stackctl.node.metrics.Activity;
import io.stackctl.reconcile.Tick;
import io.stackctl.spec.Rollout;
import io.stackctl.spec.StackSpec;
import io.stackctl.view.StackPhase;
import io.stackctl.wire.SpecCodec;
import io.stackctl.wire.proto.DeployRequest;
import io.stackctl.wire.proto.RemoveStacksRequest;
import io.stackctl.wire.proto.ResolveImageMessage;
import io.stackctl.wire.proto.RollbackStackRequest;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The control loop with a reconciler that throws for services whose image is {@code poison}. */
final class QuarantineTest {
    private static final String SECRET = "hunter2";

    /** While true, the reconciler fails whatever it skips. */
    private volatile boolean brokenForAll;

    private ControlPlaneFixture world;

    @BeforeEach
    void start() throws Exception {
        world = ControlPlaneFixture.withBugs(real -> (state, observed, ids) -> {
            boolean poisoned = state.services()
                    .values()
                    .filter(service -> !observed.skipped().contains(Workload.of(service)))
                    .anyMatch(service -> state.spec(service).container().image().equals("poison"));
            Tick tick = real.tick(state, observed, ids);
            if (poisoned || brokenForAll) {
                throw new IllegalStateException("the password is " + SECRET);
            }
            return tick;
        });
    }

    @AfterEach
    void stop() {
        world.close();
    }

    @Test
    void onlyTheFailingStackIsQuarantinedAndItsTasksStay() {
        IntStream.range(0, 7).forEach(number -> settled("other" + number, "app:1"));
        settled("shop", "app:1");
        var tasks = tasks("shop");

        deploy("shop", "poison");
        settled("other3", "app:2");

        assertThat(world.state().quarantines().values()).singleElement().satisfies(quarantine -> {
            assertThat(quarantine.explanation())
                    .contains(
                            "stack shop is quarantined: internal error while reconciling: IllegalStateException at QuarantineTest.java");
            assertThat(quarantine.toString()).doesNotContain(SECRET);
        });
        assertThat(tasks("shop")).isEqualTo(tasks);
    }

    @Test
    void aNewDeployLiftsTheQuarantine() {
        quarantined("shop");

        settled("shop", "app:2");

        assertThat(world.state().quarantines()).isEmpty();
    }

    @Test
    void aRollbackLiftsTheQuarantine() {
        quarantined("shop");

        var _ = world.control()
                .rollbackStack(RollbackStackRequest.newBuilder()
                        .setRequestId(id())
                        .setName("shop")
                        .build());

        awaitSettled("shop");
        assertThat(world.state().quarantines()).isEmpty();
    }

    @Test
    void anUnchangedDeployTriesAgain() {
        quarantined("shop");
        var first = world.state().quarantines();

        deploy("shop", "poison");

        assertThat(world.state().quarantines()).hasSize(1).isNotEqualTo(first);
    }

    @Test
    void removalWaitsForTheTasksAndFinishesAlthoughTheBugPersists() throws Exception {
        quarantined("shop");
        world.cling(true);

        remove("shop");

        assertThat(world.state().tasks().values()).hasSize(2).allMatch(task -> task.desired() == Desired.REMOVE);
        world.cling(false);
        world.until(
                "nothing is left",
                state -> state.stacks().isEmpty()
                        && state.services().isEmpty()
                        && state.specs().isEmpty()
                        && state.quarantines().isEmpty());
    }

    @Test
    void aNewLeaderFindsTheBugAgain() throws Exception {
        quarantined("shop");
        var first = world.state().quarantines();

        world.changeLeader();

        world.until(
                "a new quarantine",
                state -> state.quarantines().size() == 1 && !state.quarantines().equals(first));
    }

    @Test
    void changesThatTheLogRefusesQuarantineTheirStack() {
        settled("shop", "app:1");
        var shop = tasks("shop").getFirst().service();
        world.store()
                .refuse(transaction -> transaction.changes().stream()
                        .anyMatch(change -> change instanceof Change.PutTask(var task)
                                && task.service().equals(shop)
                                && !task.version().equals(SpecVersion.FIRST)));

        deploy("shop", "app:2");
        settled("other", "app:1");

        assertThat(world.state().quarantines().values().map(Quarantine::summary))
                .containsExactly(
                        "stack shop is quarantined: internal error while committing changes: the Raft log rejected the reconciler's changes");
        assertThat(world.fatal()).isNotDone();
    }

    @Test
    void aBugInAResponseReportsThatTheChangeWasApplied() throws Exception {
        var outcome =
                query(state -> List.of(new Change.PutSettings(state.settings().withTaskHistory(9))), _ -> {
                    throw new IllegalArgumentException(SECRET);
                });

        assertThat(outcome.toString())
                .contains("INTERNAL", "the change was applied")
                .doesNotContain(SECRET);
        assertThat(world.state().settings().taskHistory()).isEqualTo(9);
        settled("shop", "app:1");
    }

    @Test
    void aBugThatBelongsToNoStackEndsTheDaemonAndNamesSafeMode() throws Exception {
        settled("shop", "app:1");
        brokenForAll = true;

        world.loop().post(new Message.Fence(() -> {}));

        var fatal = world.fatal().get(ControlPlaneFixture.LIMIT.toSeconds(), TimeUnit.SECONDS);
        assertThat(fatal).hasMessageContaining("stackd --safe-mode");
        assertThat(fatal.getCause()).hasMessage("java.lang.IllegalStateException");
    }

    @Test
    void anUnexpectedBugFailsATest() throws Exception {
        var strict = new ControlPlaneFixture();
        strict.loop().quarantines().record(Activity.RECONCILE, "a test", Bug.withoutException("planted"));

        assertThatThrownBy(strict::close).isInstanceOf(AssertionError.class);
    }

    private Outcome<String> query(Function<ClusterState, List<Change>> changes, Function<Revision, String> reply)
            throws Exception {
        var id = new RequestId(id());
        return world.loop()
                .submit(new Request<String>() {
                    @Override
                    public RequestId id() {
                        return id;
                    }

                    @Override
                    public String reason() {
                        return "a test";
                    }

                    @Override
                    public Planned<String> plan(ClusterState state, Context context) {
                        return new Planned.Accepted<>(changes.apply(state), reply);
                    }

                    @Override
                    public String replyToRetry(RequestResult responded) {
                        return "";
                    }
                })
                .get(ControlPlaneFixture.LIMIT.toSeconds(), TimeUnit.SECONDS);
    }

    private void quarantined(String stack) {
        settled(stack, "app:1");
        deploy(stack, "poison");
        world.until("a quarantine", state -> !state.quarantines().isEmpty());
    }

    private void settled(String stack, String image) {
        deploy(stack, image);
        awaitSettled(stack);
    }

    private void awaitSettled(String name) {
        world.until(
                name + " settles",
                state -> StackPhase.find(state, name, false)
                        .flatMap(Stack::current)
                        .filter(revision -> revision.result() == StackRevision.Result.SETTLED)
                        .isPresent());
    }

    private void deploy(String stack, String image) {
        var web = SpecBuilder.service(stack + "_web")
                .image(image)
                .replicas(2)
                .timings(Duration.ZERO, Duration.ofMinutes(1))
                .update(new Rollout(
                        0, Duration.ZERO, Duration.ZERO, 0, Rollout.OnFailure.PAUSE, Rollout.Order.STOP_FIRST))
                .rollback(new Rollout(
                        0, Duration.ZERO, Duration.ZERO, 0, Rollout.OnFailure.PAUSE, Rollout.Order.STOP_FIRST))
                .build();
        var none = List.<String>of();
        var spec = new StackSpec(stack, List.of(web), List.of(), List.of(), List.of(), none, none, none);
        var _ = world.control()
                .deploy(DeployRequest.newBuilder()
                        .setRequestId(id())
                        .setStack(SpecCodec.toMessage(spec))
                        .setResolveImage(ResolveImageMessage.RESOLVE_IMAGE_NEVER)
                        .build());
    }

    private void remove(String stack) {
        var _ = world.control()
                .removeStacks(RemoveStacksRequest.newBuilder()
                        .setRequestId(id())
                        .addNames(stack)
                        .build());
    }

    private List<Task> tasks(String name) {
        var state = world.state();
        return StackPhase.services(state, StackPhase.find(state, name, false).orElseThrow()).stream()
                .flatMap(service -> state.tasks().of(service.id()).values())
                .toList();
    }

    private static String id() {
        return UUID.randomUUID().toString();
    }
}
