package io.stackctl.node.control.loop;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.Attempts;
import io.stackctl.cluster.Bytes;
import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.ConfigId;
import io.stackctl.cluster.CreationOrder;
import io.stackctl.cluster.Desired;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.RequestId;
import io.stackctl.cluster.RequestResult;
import io.stackctl.cluster.Revision;
import io.stackctl.cluster.ServiceId;
import io.stackctl.cluster.Serving;
import io.stackctl.cluster.Slot;
import io.stackctl.cluster.SpecKey;
import io.stackctl.cluster.SpecVersion;
import io.stackctl.cluster.Status;
import io.stackctl.cluster.StoredConfig;
import io.stackctl.cluster.Task;
import io.stackctl.cluster.TaskId;
import io.stackctl.cluster.TaskKey;
import io.stackctl.fixtures.Await;
import io.stackctl.fixtures.NodeBuilder;
import io.stackctl.fixtures.SpecBuilder;
import io.stackctl.fixtures.node.MemoryStore;
import io.stackctl.node.control.Gate;
import io.stackctl.reconcile.Tick;
import io.stackctl.spec.ContentVersion;
import io.stackctl.spec.Immutable;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Runs the control loop on an in-memory log, and checks the response to a request for each outcome of its proposal. */
final class ControlLoopTest {
    private static final long LIMIT_SECONDS = 20;

    private final MemoryStore store = new MemoryStore();
    private final CompletableFuture<Throwable> fatal = new CompletableFuture<>();
    private final ControlLoop loop = new ControlLoop(
            store,
            new RandomIds(),
            InstantSource.system(),
            System::nanoTime,
            () -> (_, _, _) -> new Tick(List.of(), Optional.empty()),
            fatal::complete);
    private final Publisher publisher = new Publisher(loop);

    @BeforeEach
    void lead() throws InterruptedException {
        loop.start();
        store.start(publisher);
        assertThat(loop.awaitLeading(java.time.Duration.ofSeconds(LIMIT_SECONDS)))
                .isTrue();
    }

    @AfterEach
    void close() {
        loop.close();
        store.close();
    }

    @Test
    void aRequestGetsAResponseWithTheRevisionInWhichItWasDone() throws Exception {
        var outcome = query(new Put("r1", "a"));
        assertThat(outcome).isEqualTo(new Outcome.Done<>("revision 1"));
        assertThat(store.state().configs().size()).isEqualTo(1);
        assertThat(store.state().requests().get(new RequestId("r1")).map(RequestResult::revision))
                .contains(new Revision(1));
    }

    @Test
    void aRetryWithTheSameIdGetsTheFirstResponseAndChangesNothing() throws Exception {
        query(new Put("r1", "a"));
        assertThat(query(new Put("r1", "b"))).isEqualTo(new Outcome.Done<>("again 1"));
        assertThat(store.state().configs().size()).isEqualTo(1);
    }

    @Test
    void theSameRequestTwiceInOneTurnIsDoneOnce() throws Exception {
        try (var gate = new Gate(loop)) {
            var first = loop.submit(new Put("r1", "a"));
            var second = loop.submit(new Put("r1", "a"));
            gate.open();
            assertThat(of(first)).isEqualTo(new Outcome.Done<>("revision 2"));
            assertThat(of(second)).isEqualTo(new Outcome.Done<>("again 2"));
        }
        assertThat(store.state().configs().size()).isEqualTo(1);
    }

    @Test
    void requestsThatWaitShareOneTransactionAndOneThatIsRefusedFailsOnlyItself() throws Exception {
        try (var gate = new Gate(loop)) {
            var good = loop.submit(new Put("r1", "a"));
            var bad = loop.submit(new Put("r2", ""));
            var other = loop.submit(new Put("r3", "b"));
            gate.open();
            assertThat(of(good)).isEqualTo(new Outcome.Done<>("revision 2"));
            assertThat(of(bad)).isInstanceOf(Outcome.Refused.class);
            assertThat(of(other)).isEqualTo(new Outcome.Done<>("revision 2"));
        }
    }

    @Test
    void aTransactionThatTheLogRefusesIsTriedAgainRequestByRequest() throws Exception {
        try (var gate = new Gate(loop)) {
            var first = loop.submit(new Put("r1", "a"));
            var second = loop.submit(new Put("r2", "b"));
            // The gate's own transaction succeeds. Then the combined transaction is rejected, and so is the first
            // request's retry.
            gate.openAfter(() -> store.failNext(MemoryStore.Fault.REFUSED, MemoryStore.Fault.REFUSED));
            assertThat(of(first)).isInstanceOf(Outcome.Refused.class);
            assertThat(of(second)).isInstanceOf(Outcome.Done.class);
        }
        assertThat(fatal).isNotDone();
    }

    @Test
    void whatANodeReportsAndTheLogRefusesCostsItsMessageAndNotTheManager() throws Exception {
        know("n1");
        store.refuse(transaction -> transaction.changes().stream()
                .anyMatch(change -> change instanceof Change.PutNode(var node)
                        && node.description().hostname().equals("bad")));
        loop.post(joined("n1", "bad"));
        assertThat(query(new Put("r1", "a"))).isInstanceOf(Outcome.Done.class);
        assertThat(fatal).isNotDone();
    }

    @Test
    void whatNodesReportedIsKeptWhenTheRequestsBesideItAreTooLargeTogether() throws Exception {
        know("n1");
        store.refuse(transaction -> transaction.changes().size() > 1);
        try (var gate = new Gate(loop)) {
            var first = loop.submit(new Put("r1", "a"));
            loop.post(joined("n1", "new"));
            var second = loop.submit(new Put("r2", "b"));
            gate.open();
            assertThat(of(first)).isInstanceOf(Outcome.Done.class);
            assertThat(of(second)).isInstanceOf(Outcome.Done.class);
        }
        assertThat(store.state()
                        .nodes()
                        .get(new NodeId("n1"))
                        .map(node -> node.description().hostname()))
                .contains("new");
    }

    @Test
    void reportsThatAreTooLargeTogetherAreTakenInParts() throws Exception {
        know("n1");
        var tasks = IntStream.rangeClosed(1, 10)
                .mapToObj(ControlLoopTest::task)
                .<Change>map(Change.PutTask::new)
                .toList();
        var spec = new Change.PutSpec(
                new SpecKey(new ServiceId("s1"), SpecVersion.FIRST),
                SpecBuilder.service("web").build());
        assertThat(query(new Having("spec", List.of(spec)))).isInstanceOf(Outcome.Done.class);
        assertThat(query(new Having("tasks", tasks))).isInstanceOf(Outcome.Done.class);
        store.refuse(transaction -> transaction.changes().size() > 3);
        var statuses = new TreeMap<TaskKey, Status>();
        store.state().tasks().values().forEach(task -> statuses.put(task.key(), running()));
        var taken = new CompletableFuture<Long>();
        loop.post(new Message.StatusesReported(new NodeId("n1"), statuses, () -> taken.complete(runningTasks())));
        assertThat(taken.get(LIMIT_SECONDS, TimeUnit.SECONDS)).isEqualTo(10);
    }

    private long runningTasks() {
        return store.state()
                .tasks()
                .values()
                .filter(task -> task.phase() == Phase.RUNNING)
                .count();
    }

    @Test
    void requestsThatWaitToBeTriedAloneAreRejectedWhenTheLeadershipEnds() throws Exception {
        try (var gate = new Gate(loop)) {
            var first = loop.submit(new Put("r1", "a"));
            var second = loop.submit(new Put("r2", "b"));
            gate.openAfter(() -> store.failNext(MemoryStore.Fault.REFUSED, MemoryStore.Fault.UNKNOWN_AND_LOST));
            assertThat(of(first)).isInstanceOf(Outcome.Unknown.class);
            assertThat(of(second)).isInstanceOf(Outcome.NotLeader.class);
        }
    }

    @Test
    void anUnknownOutcomeIsReportedAsSuchAndARetryOnTheNextLeaderFindsWhatWasDone() throws Exception {
        store.failNext(MemoryStore.Fault.UNKNOWN_BUT_APPLIED);
        assertThat(query(new Put("r1", "a"))).isInstanceOf(Outcome.Unknown.class);
        assertThat(query(new Put("r2", "b"))).isInstanceOf(Outcome.NotLeader.class);
        store.follow();
        store.lead();
        assertThat(loop.awaitLeading(java.time.Duration.ofSeconds(LIMIT_SECONDS)))
                .isTrue();
        assertThat(query(new Put("r1", "a"))).isEqualTo(new Outcome.Done<>("again 1"));
    }

    /** This happens in a recovery: the manager's term in the old group ends, and its term as the only voter begins. */
    @Test
    void whatIsRequestedWhileOneLeadEndsIsDoneInTheNext() throws Exception {
        try (var gate = new Gate(loop)) {
            store.follow();
            var requested = CompletableFuture.supplyAsync(() -> {
                try {
                    return of(loop.submitWhenLeader(new Put("r1", "a"), java.time.Duration.ofSeconds(LIMIT_SECONDS)));
                } catch (Exception failed) {
                    throw new IllegalStateException(failed);
                }
            });
            gate.open();
            Await.until("the old term has ended", java.time.Duration.ofSeconds(LIMIT_SECONDS), () -> !loop.isLeader());
            store.lead();
            assertThat(requested.get(LIMIT_SECONDS, TimeUnit.SECONDS)).isInstanceOf(Outcome.Done.class);
        }
    }

    @Test
    void aManagerThatDoesNotLeadRejectsRequests() throws Exception {
        store.follow();
        Outcome<String> outcome;
        do {
            outcome = query(new Put("r" + System.nanoTime(), "a"));
        } while (outcome instanceof Outcome.Done);
        assertThat(outcome).isInstanceOf(Outcome.NotLeader.class);
    }

    @Test
    void aManagerThatLostAndWonAnElectionWithinOneTurnLeadsAgain() throws Exception {
        try (var gate = new Gate(loop)) {
            store.follow();
            store.lead();
            gate.open();
        }
        Outcome<String> outcome;
        do {
            assertThat(loop.awaitLeading(java.time.Duration.ofSeconds(LIMIT_SECONDS)))
                    .isTrue();
            outcome = query(new Put("r" + System.nanoTime(), "a"));
        } while (outcome instanceof Outcome.NotLeader);
        assertThat(outcome).isInstanceOf(Outcome.Done.class);
    }

    @Test
    void aBugInAPlannerFailsOnlyItsRequest() throws Exception {
        var outcome = query(new Request<String>() {
            @Override
            public RequestId id() {
                return new RequestId("broken");
            }

            @Override
            public String reason() {
                return "a planner bug";
            }

            @Override
            public Planned<String> plan(ClusterState state, Context context) {
                throw new IllegalStateException("broken on purpose");
            }

            @Override
            public String replyToRetry(RequestResult responded) {
                return "";
            }
        });
        assertThat(outcome.toString())
                .contains("INTERNAL", "nothing was changed")
                .doesNotContain("broken on purpose");
        assertThat(query(new Put("r1", "a"))).isEqualTo(new Outcome.Done<>("revision 1"));
        assertThat(fatal).isNotDone();
    }

    private Outcome<String> query(Request<String> request) throws Exception {
        return of(loop.submit(request));
    }

    private static <T> Outcome<T> of(CompletableFuture<Outcome<T>> outcome) throws Exception {
        return outcome.get(LIMIT_SECONDS, TimeUnit.SECONDS);
    }

    private void know(String node) throws Exception {
        var put = new Change.PutNode(NodeBuilder.node(node, 1 << 30, Instant.EPOCH));
        assertThat(query(new Having("know " + node, List.of(put)))).isInstanceOf(Outcome.Done.class);
    }

    private static Message joined(String node, String hostname) {
        var description = NodeBuilder.node(hostname, 1 << 30, Instant.EPOCH).description();
        return new Message.SessionStarted(new NodeId(node), 1, description, "192.0.2.1:2377", false);
    }

    private static Status running() {
        return Status.of(Phase.RUNNING, Instant.EPOCH, "started");
    }

    private static Task task(int number) {
        return new Task(
                new TaskKey(new ServiceId("s1"), new TaskId("t" + number)),
                SpecVersion.FIRST,
                new Slot.Replica(number),
                Optional.of(new NodeId("n1")),
                Desired.RUNNING,
                Status.of(Phase.ASSIGNED, Instant.EPOCH, ""),
                Serving.PENDING,
                new CreationOrder(Revision.ZERO, number),
                Instant.EPOCH,
                Optional.empty(),
                Instant.EPOCH,
                Attempts.NONE,
                List.of(),
                Optional.empty());
    }

    /** A request that applies the given changes. */
    private record Having(String request, List<Change> changes) implements Request<String> {
        @Override
        public RequestId id() {
            return new RequestId(request);
        }

        @Override
        public String reason() {
            return request;
        }

        @Override
        public Planned<String> plan(ClusterState state, Context context) {
            return new Planned.Accepted<>(changes, _ -> "done");
        }

        @Override
        public String replyToRetry(RequestResult responded) {
            return "";
        }
    }

    /** Stores a config with the given name. An empty name is rejected. */
    private record Put(String request, String name) implements Request<String> {
        @Override
        public RequestId id() {
            return new RequestId(request);
        }

        @Override
        public String reason() {
            return "put " + name;
        }

        @Override
        public Planned<String> plan(ClusterState state, Context context) {
            if (name.isEmpty()) {
                return new Planned.Refused<>(RequestError.of(RequestError.Kind.INVALID, "a config has a name"));
            }
            var config = new StoredConfig(
                    new ConfigId(context.ids().next()),
                    Optional.empty(),
                    name,
                    new ContentVersion("v"),
                    Immutable.emptyMap(),
                    Bytes.of(new byte[] {1}),
                    context.now());
            return new Planned.Accepted<>(List.of(new Change.PutConfig(config)), revision -> "revision " + revision);
        }

        @Override
        public String replyToRetry(RequestResult responded) {
            return "again " + responded.revision();
        }
    }
}
