package io.stackctl.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stackctl.cli.client.ClusterClient;
import io.stackctl.cli.client.LogFeed;
import io.stackctl.cli.client.Requests;
import io.stackctl.cluster.Phase;
import io.stackctl.fixtures.Await;
import io.stackctl.fixtures.SpecBuilder;
import io.stackctl.fixtures.node.FakeRuntime;
import io.stackctl.node.agent.ProcessCluster;
import io.stackctl.node.limits.Limits;
import io.stackctl.node.limits.LogLimits;
import io.stackctl.wire.proto.ControlGrpc;
import io.stackctl.wire.proto.LogOptions;
import io.stackctl.wire.proto.LogsRequest;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A client that follows logs receives each line once, despite failures of the node, the manager or their connections.
 */
@Tag("slow")
class FollowedLogsTest {
    private static final Duration LIMIT = Duration.ofSeconds(60);

    @TempDir
    private Path directory = Path.of("");

    private final List<String> warnings = new ArrayList<>();
    private ProcessCluster cluster;
    private ClusterClient client;
    private String task;

    @BeforeEach
    void start() throws Exception {
        cluster = new ProcessCluster(directory);
        client = ClusterClient.over(cluster.channel());
        cluster.engine().addImage("app:1");
        var spec = SpecBuilder.service("web").image("app:1").replicas(1).build();
        var _ = client.createService(new Requests.Service(spec, false, true, new TreeMap<>()));
        task = Await.value(
                "a running task",
                LIMIT,
                () -> cluster.state()
                        .tasks()
                        .values()
                        .filter(it -> it.status().phase() == Phase.RUNNING)
                        .map(it -> it.id().value())
                        .findFirst());
    }

    @AfterEach
    void stop() {
        client.close();
        cluster.close();
    }

    private LogFeed follow(Optional<Long> tail) {
        return client.logs(
                new Requests.Logs("", List.of("web"), true, Optional.empty(), Optional.empty(), tail), warnings::add);
    }

    private void write(String line) {
        cluster.engine().write(task, line, false);
    }

    private static String next(LogFeed feed) throws Exception {
        return new String(feed.next(LIMIT).orElseThrow().text().toArray(), StandardCharsets.UTF_8);
    }

    @Test
    void aDaemonThatRestartsIsQueriedAgainFromTheLastLine() throws Exception {
        write("one");
        try (var feed = follow(Optional.empty())) {
            assertThat(next(feed)).isEqualTo("one");
            cluster.restartAgent();
            write("two");
            assertThat(next(feed)).isEqualTo("two");
            cluster.restartAgent();
            write("three");
            assertThat(next(feed)).isEqualTo("three");
        }
        assertThat(warnings).isEmpty();
    }

    /**
     * Writes more than the buffers between client and manager hold, but less than the manager keeps for a slow reader.
     */
    @Test
    void theLastLinesOfAHostThatDiedArePassedOnHoweverSlowlyTheyAreRead() throws Exception {
        var padding = "x".repeat(8 << 10);
        var last = IntStream.range(0, 100).mapToObj(number -> number + padding).toList();
        write("one");
        try (var slow = follow(Optional.empty());
                var quick = follow(Optional.empty())) {
            assertThat(next(slow)).isEqualTo("one");
            assertThat(next(quick)).isEqualTo("one");
            last.forEach(this::write);
            for (var line : last) {
                assertThat(next(quick)).isEqualTo(line);
            }
            cluster.loseNode();
            // By then the manager has checked which nodes are up.
            assertThat(quick.next(Limits.HEARTBEAT_INTERVAL.multipliedBy(2))).isEmpty();
            for (var line : last) {
                assertThat(next(slow)).isEqualTo(line);
            }
        }
    }

    @Test
    void aManagerThatLosesTheLeadSendsItsClientsOnAndTheyContinueWhereTheyWere() throws Exception {
        write("one");
        write("two");
        try (var feed = follow(Optional.of(1L))) {
            assertThat(next(feed)).isEqualTo("two");
            cluster.loseLead();
            write("three");
            assertThat(next(feed)).isEqualTo("three");
        }
        assertThat(warnings).isEmpty();
    }

    /** After a leader change, nodes need a moment to find the new leader. */
    @Test
    void aNodeThatIsUpAndHasNotComeYetIsWaitedFor() throws Exception {
        write("one");
        cluster.stopAgent();
        var now = new Requests.Logs("", List.of("web"), false, Optional.empty(), Optional.empty(), Optional.empty());
        try (var feed = client.logs(now, warnings::add)) {
            assertThat(feed.next(LogLimits.POLL_INTERVAL.multipliedBy(2))).isEmpty();
            cluster.resumeAgent();
            assertThat(next(feed)).isEqualTo("one");
            assertThat(feed.next()).isEmpty();
        }
        assertThat(warnings).isEmpty();
    }

    @Test
    void aManagerThatLeadsNoLongerEndsTheStreamSoThatItsClientQueriesAnother() {
        write("one");
        var channel = cluster.channel();
        try {
            var request = LogsRequest.newBuilder()
                    .addTargets("web")
                    .setOptions(LogOptions.newBuilder().setFollow(true).setTail(-1))
                    .build();
            var lines = ControlGrpc.newBlockingStub((io.grpc.Channel) channel)
                    .withDeadlineAfter(LIMIT.toSeconds(), TimeUnit.SECONDS)
                    .logs(request);
            assertThat(lines.next().getText().toStringUtf8()).isEqualTo("one");
            cluster.loseLead();
            assertThatThrownBy(lines::next).hasMessageStartingWith("UNAVAILABLE");
        } finally {
            channel.shutdownNow();
        }
    }

    @Test
    void aNodeThatIsLostBeforeItRespondsIsReported() throws Exception {
        write("one");
        cluster.engine().hold(FakeRuntime.Verb.LOGS);
        var now = new Requests.Logs("", List.of("web"), false, Optional.empty(), Optional.empty(), Optional.empty());
        try (var feed = client.logs(now, warnings::add)) {
            Await.until(
                    "the node has the request", LIMIT, () -> cluster.engine().held(FakeRuntime.Verb.LOGS) > 0);
            cluster.loseNode();
            assertThat(feed.next()).isEmpty();
        }
        assertThat(warnings).anyMatch(warning -> warning.endsWith(" is not available"));
    }
}
