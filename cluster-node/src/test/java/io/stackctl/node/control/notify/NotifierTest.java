package io.stackctl.node.control.notify;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.BackupStatus;
import io.stackctl.cluster.Bytes;
import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterId;
import io.stackctl.cluster.ClusterProblem;
import io.stackctl.cluster.ClusterSettings;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.RequestId;
import io.stackctl.cluster.Webhook;
import io.stackctl.fixtures.Await;
import io.stackctl.fixtures.NodeBuilder;
import io.stackctl.fixtures.node.MemoryStore;
import io.stackctl.fixtures.node.WebhookReceiver;
import io.stackctl.node.control.loop.ControlLoop;
import io.stackctl.node.control.loop.Message;
import io.stackctl.node.control.loop.Publisher;
import io.stackctl.node.control.loop.RandomIds;
import io.stackctl.node.control.loop.Request;
import io.stackctl.node.control.rpc.Replies;
import io.stackctl.node.store.LogFormat;
import io.stackctl.problem.Problem;
import io.stackctl.problem.Problems;
import io.stackctl.reconcile.Tick;
import io.stackctl.wire.TransactionCodec;
import io.stackctl.wire.WebhookCodec;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;

/** Runs the notifier on an in-memory log, in a cluster whose only node is down. */
class NotifierTest {
    private static final Duration LIMIT = Duration.ofSeconds(20);
    private static final NotifyLimits QUICK =
            new NotifyLimits(Duration.ofMillis(5), Duration.ofSeconds(60), Duration.ofMillis(1));
    private static final Node NODE = NodeBuilder.node("n1", 1 << 30, Instant.EPOCH)
            .with(new Node.NodeStatus(Node.State.DOWN, "no session with its daemon", "192.0.2.1"), Instant.EPOCH);
    private static final ClusterSettings SETTINGS = new ClusterSettings(
            Optional.of(new ClusterId("c1")),
            LogFormat.HIGHEST,
            5,
            ClusterSettings.INITIAL.addressPools(),
            24,
            Optional.empty(),
            Duration.ofHours(1),
            Optional.of(Bytes.of(new byte[32])));

    private final MemoryStore store = new MemoryStore(
            ClusterState.EMPTY.with(List.of(new Change.PutSettings(SETTINGS), new Change.PutNode(NODE))));
    private final CompletableFuture<Throwable> fatal = new CompletableFuture<>();
    private final ControlLoop loop = new ControlLoop(
            store,
            new RandomIds(),
            InstantSource.system(),
            System::nanoTime,
            () -> (_, _, _) -> new Tick(List.of(), Optional.empty()),
            fatal::complete);
    private final WebhookReceiver receiver = new WebhookReceiver();
    private Notifier notifier = new Notifier(store::state, loop, new ProblemMonitor(store::state, loop), QUICK);

    NotifierTest() throws IOException {}

    @BeforeEach
    void lead() throws InterruptedException {
        loop.start();
        store.start(new Publisher(loop));
        assertThat(loop.awaitLeading(LIMIT)).isTrue();
        notifier.start();
    }

    @AfterEach
    void close() {
        receiver.close();
        notifier.close();
        loop.close();
        store.close();
        assertThat(fatal).isNotDone();
    }

    private WebhookRequests.Add addition(String name, String url) {
        return addition(name, Webhook.Type.JSON, url);
    }

    private WebhookRequests.Add addition(String name, Webhook.Type type, String url) {
        return new WebhookRequests.Add(
                new RequestId("add-" + name),
                Webhook.of(name, type, WebhookSender.encryptUrl(store.state(), name, url)));
    }

    private void add(String name, String url) throws Exception {
        Replies.await(loop.submit(addition(name, url)));
    }

    private void await(Predicate<Webhook> condition) {
        Await.until(
                "the webhook reaches the expected state",
                LIMIT,
                () -> condition.test(store.state().webhooks().get("team").orElseThrow()));
    }

    private void nodeReturns() throws InterruptedException {
        loop.post(new Message.SessionStarted(new NodeId("n1"), 1, NODE.description(), "192.0.2.1", false));
    }

    /** The new leader knows only the replicated state. */
    private void changeLeader() throws InterruptedException {
        notifier.close();
        store.follow();
        Await.until("the term ends", LIMIT, () -> !loop.isLeader());
        store.lead();
        assertThat(loop.awaitLeading(LIMIT)).isTrue();
        notifier = new Notifier(store::state, loop, new ProblemMonitor(store::state, loop), QUICK);
        notifier.start();
    }

    @Test
    void aProblemIsPostedOnceWhenItBeginsAndOnceWhenItEndsAcrossALeaderChange() throws Exception {
        add("team", receiver.url());
        receiver.await("firing node-down/n1");
        changeLeader();
        nodeReturns();
        receiver.await("resolved node-down/n1");
        await(webhook -> webhook.queue().isEmpty() && webhook.openProblems().isEmpty());

        assertThat(receiver.summary()).containsExactly("firing node-down/n1", "resolved node-down/n1");
        assertThat(receiver.accepted.getFirst().path("text").asString())
                .isEqualTo("[team] Node down: n1: no session with its daemon");
        assertThat(store.log())
                .noneMatch(transaction -> new String(TransactionCodec.toBytes(transaction), StandardCharsets.ISO_8859_1)
                        .contains(WebhookReceiver.TOKEN));
    }

    @Test
    void theNextLeaderDeliversWhatWasQueuedInOrderAndWithTheSameId() throws Exception {
        receiver.status = 503;
        add("team", receiver.url());
        await(webhook -> webhook.deliveries().failures() > 0);
        nodeReturns();
        await(webhook -> webhook.queue().size() == 2);
        notifier.close();
        receiver.status = 200;
        changeLeader();
        await(webhook -> webhook.queue().isEmpty());

        assertThat(receiver.summary()).containsExactly("firing node-down/n1", "resolved node-down/n1");
        assertThat(receiver.accepted.getFirst()).isEqualTo(receiver.attempts.getFirst());
    }

    @Test
    void aNotificationThatIsRefusedIsNotRepeatedAndDoesNotBlockTheNext() throws Exception {
        receiver.statuses.add(404);
        add("team", receiver.url());
        await(webhook -> webhook.deliveries().dropped() == 1);
        nodeReturns();
        receiver.await("resolved node-down/n1");
        assertThat(receiver.attempts).hasSize(2);
    }

    @Test
    void aReceiverThatNeverRespondsDelaysNoOther() throws Exception {
        try (var silent = new ServerSocket(0, 1, InetAddress.ofLiteral("127.0.0.1"))) {
            add("silent", "http://127.0.0.1:" + silent.getLocalPort() + "/");
            try (var _ = silent.accept()) {
                add("team", receiver.url());
                await(webhook -> webhook.deliveries().lastAttempt().isPresent());
                assertThat(receiver.summary()).containsExactly("firing node-down/n1");
            }
        }
    }

    @Test
    void aWebhookIsRefusedBeyondTheLimit() {
        var context = new Request.Context(Instant.EPOCH, new RandomIds());

        var full = store.state();
        for (int i = 0; i < NotifyLimits.MAX_WEBHOOKS; i++) {
            full = full.with(
                    new Change.PutWebhook(addition("w" + i, receiver.url()).webhook()));
        }
        assertThat(addition("w0", receiver.url()).plan(full, context).toString())
                .contains("already exists");
        assertThat(addition("team", receiver.url()).plan(full, context).toString())
                .contains("the limit of 10 webhooks");
    }

    private String firstBody(Webhook.Type type, String target) throws Exception {
        Replies.await(loop.submit(addition("team", type, receiver.url(target))));
        Await.until("a request arrives", LIMIT, () -> !receiver.others.isEmpty());
        assertThat(receiver.others.getFirst().target()).isEqualTo(target);
        return receiver.others.getFirst().body();
    }

    @Test
    void aPastedDiscordUrlGetsContentThatMentionsNoOne() throws Exception {
        var body = JsonMapper.shared().readTree(firstBody(Webhook.Type.JSON, "/api/webhooks/123456789012345678/a-B_c"));
        assertThat(body.path("content").asString()).isEqualTo("[`team`] Node down: `n1`: `no session with its daemon`");
        assertThat(body.at("/allowed_mentions/parse").toString()).isEqualTo("[]");
    }

    @Test
    void aPastedTeamsUrlGetsACardBesideTheJsonFields() throws Exception {
        var body = JsonMapper.shared()
                .readTree(firstBody(
                        Webhook.Type.JSON,
                        "/workflows/3a5/triggers/manual/paths/invoke?sp=%2Ftriggers%2Fmanual%2Frun&sig=x"));
        assertThat(body.at("/attachments/0/content/type").asString()).isEqualTo("AdaptiveCard");
        assertThat(body.at("/attachments/0/content/body/0/inlines/0/text").asString())
                .startsWith("[team] Node down: n1");
        assertThat(body.path("key").asString()).isEqualTo("node-down/n1");
    }

    @Test
    void ntfyGetsPlainText() throws Exception {
        assertThat(firstBody(Webhook.Type.NTFY, "/alerts"))
                .isEqualTo("[team] Node down: n1: no session with its daemon");
    }

    @Test
    void aHeartbeatIsSentOnlyWhileTheLogAcceptsWrites() throws Exception {
        assertThat(firstBody(Webhook.Type.HEARTBEAT, "/ping")).isEmpty();
        receiver.status = 404;
        await(webhook -> webhook.deliveries().error().equals("HTTP status 404"));

        var refusals = new AtomicInteger();
        store.refuse(_ -> refusals.incrementAndGet() > 0);
        Await.until("writes fail", LIMIT, () -> refusals.get() > 2);
        int sent = receiver.others.size();
        int refused = refusals.get();
        Await.until("further heartbeats are due", LIMIT, () -> refusals.get() > refused + 3);
        assertThat(receiver.others)
                .hasSize(sent)
                .allMatch(request -> request.method().equals("GET"));

        receiver.status = 200;
        store.refuse(_ -> false);
        changeLeader();
        await(webhook ->
                webhook.deliveries().error().isEmpty() && webhook.openProblems().isEmpty());
    }

    @Test
    void aHeartbeatKeepsItsTypeWhenItIsStored() throws Exception {
        Webhook webhook =
                addition("alive", Webhook.Type.HEARTBEAT, receiver.url()).webhook();

        assertThat(WebhookCodec.read(WebhookCodec.toMessage(webhook))).isEqualTo(webhook);
    }

    @Test
    void aBugInACheckIsReportedBesideTheNodesAndResolvesNothingElse() {
        var overflowing = new BackupStatus(
                "far",
                BackupStatus.Subject.of(BackupStatus.Kind.CLUSTER),
                "",
                "",
                Optional.of(Instant.MAX),
                Optional.of(Instant.MAX),
                Optional.empty());
        var state = store.state().with(new Change.PutBackupStatus(overflowing));

        Problems problems = new ProblemMonitor(() -> state, loop).current();

        assertThat(problems.active()).map(Problem::key).containsExactly("node-down/n1", "internal-error/problems");
        assertThat(problems.ended(new ClusterProblem("crash-loop", "crash-loop/s1", 0, "web", "", "")))
                .isFalse();
        assertThat(problems.ended(new ClusterProblem("node-down", "node-down/n2", 0, "n2", "", "")))
                .isTrue();
    }
}
