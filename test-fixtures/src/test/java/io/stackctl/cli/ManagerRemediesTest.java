package io.stackctl.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import io.grpc.Server;
import io.grpc.Status;
import io.grpc.inprocess.InProcessChannelBuilder;
import io.grpc.inprocess.InProcessServerBuilder;
import io.grpc.stub.StreamObserver;
import io.stackctl.cli.client.ClusterClient;
import io.stackctl.cluster.BackupRepository;
import io.stackctl.cluster.Bytes;
import io.stackctl.cluster.Change;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeCondition;
import io.stackctl.cluster.reason.Advice;
import io.stackctl.fixtures.Await;
import io.stackctl.fixtures.NodeBuilder;
import io.stackctl.fixtures.PrintedCommand;
import io.stackctl.node.agent.ProcessCluster;
import io.stackctl.node.backup.restic.TestRepository;
import io.stackctl.node.control.request.Lookup;
import io.stackctl.node.store.LogFormat;
import io.stackctl.wire.proto.DaemonGrpc;
import io.stackctl.wire.proto.DaemonStatusReply;
import io.stackctl.wire.proto.DaemonStatusRequest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Follows the advice for situations that need a prepared cluster state or a failed request. */
class ManagerRemediesTest {
    private static final String PASSPHRASE = "correct horse battery staple";

    @TempDir
    private Path directory = Path.of("");

    private ProcessCluster cluster;
    private Server daemon;
    private ManagedChannel toDaemon;
    private volatile String failingMethod = "";

    /** The status that doctor starts with, which a {@link ProcessCluster} does not serve. */
    private static final class ActiveManager extends DaemonGrpc.DaemonImplBase {
        @Override
        public void status(DaemonStatusRequest request, StreamObserver<DaemonStatusReply> to) {
            to.onNext(DaemonStatusReply.newBuilder()
                    .setState("active")
                    .setManager(true)
                    .build());
            to.onCompleted();
        }
    }

    private final class Router implements ClientInterceptor {
        @Override
        public <Q, R> ClientCall<Q, R> interceptCall(
                MethodDescriptor<Q, R> method, CallOptions options, Channel manager) {
            if (failingMethod.equals(method.getBareMethodName())) {
                throw Status.INTERNAL.withDescription("stream reset").asRuntimeException();
            }
            return (DaemonGrpc.SERVICE_NAME.equals(method.getServiceName()) ? toDaemon : manager)
                    .newCall(method, options);
        }
    }

    @BeforeEach
    void start() throws Exception {
        String name = InProcessServerBuilder.generateName();
        daemon = InProcessServerBuilder.forName(name)
                .addService(new ActiveManager())
                .build()
                .start();
        toDaemon = InProcessChannelBuilder.forName(name).build();
        cluster = new ProcessCluster(directory);
        cluster.upgradeAgent();
        Await.until(
                "the format is raised",
                Duration.ofMinutes(1),
                () -> cluster.state().settings().format() == LogFormat.HIGHEST);
    }

    @AfterEach
    void stop() {
        toDaemon.shutdownNow();
        daemon.shutdownNow();
        cluster.close();
    }

    /** The SSH address is never used, but it keeps doctor from probing this host and the nodes' ports. */
    private String output(String... words) {
        return CliRun.run(
                        Map.of("STACKCTL_HOST", "ssh://manager.invalid"),
                        "",
                        _ -> ClusterClient.over(cluster.channel(new Router())),
                        String.join(" ", words).split(" ", -1))
                .all();
    }

    private String good(String... words) {
        return assertThat(output(words)).startsWith("exit code 0").actual();
    }

    private String outputWhileFailing(String method, String line) {
        failingMethod = method;
        String printed = output(line);
        failingMethod = "";
        return printed;
    }

    @Test
    void aOneOffServiceThatWasLeftBehindIsRemoved() {
        String warning = outputWhileFailing("RemoveServices", "run --name once missing:1");
        assertThat(good("service ls")).contains("once");
        good(PrintedCommand.in(warning, "service rm"));
        Await.until(
                "the service is gone",
                Duration.ofMinutes(1),
                () -> cluster.state().services().isEmpty());
    }

    @Test
    @Tag("cluster")
    void aFailedCheckIsRepeated() {
        cluster.commitElsewhere(worker("w1", List.of()));
        for (String method : List.of("ListNodes", "ProbeNodes", "ProbeHosts")) {
            String finding = outputWhileFailing(method, "doctor");
            assertThat(finding).contains("stream reset", "stackctl doctor again");
            assertThat(output(PrintedCommand.in(finding, "doctor")))
                    .contains("w1")
                    .doesNotContain("doctor again");
        }
    }

    private static Change worker(String name, List<NodeCondition.Kind> kinds) {
        Instant now = Instant.now();
        List<NodeCondition> conditions = kinds.stream()
                .map(kind -> new NodeCondition(kind, Advice.of(kind + " of " + name), now))
                .toList();
        return new Change.PutNode(NodeBuilder.node(name, 1, now)
                .with(Node.Role.WORKER, now)
                .with(new Node.NodeStatus(Node.State.READY, "", ""), now)
                .withConditions(conditions, now));
    }

    @Test
    @Tag("cluster")
    void doctorListsTheNodeProblemsThatAWarningOmits() {
        var kinds = List.of(NodeCondition.Kind.values());
        cluster.commitElsewhere(worker("w1", kinds), worker("w2", kinds));
        String warnings = good("node ls");
        assertThat(warnings).contains("more problems").doesNotContain("DNS of w2");
        assertThat(output(PrintedCommand.in(warnings, "doctor"))).contains("DNS of w2", "CLOCK of w2");
    }

    private static Change repository(int number) {
        String name = "old" + number;
        return new Change.PutBackupRepository(new BackupRepository(
                name, name, name, Bytes.of(new byte[1]), BackupRepository.Mode.READ_ONLY, Optional.empty()));
    }

    private String addRepository() throws Exception {
        TestRepository.createForCluster(directory.resolve("nas"), PASSPHRASE);
        return "backup repository add --passphrase-file "
                + Files.writeString(directory.resolve("passphrase"), PASSPHRASE) + " nas " + directory.resolve("nas");
    }

    @Test
    @Tag("cluster")
    void aRepositoryMakesRoomForAnother() throws Exception {
        cluster.commitElsewhere(
                IntStream.range(0, 10).mapToObj(ManagerRemediesTest::repository).toArray(Change[]::new));
        String add = addRepository();
        good(PrintedCommand.in(output(add), "backup repository rm", "old0"));
        good(add);
    }

    @Test
    @Tag("cluster")
    void doctorNamesAServiceWhoseSpecIsMissing() throws Exception {
        good(addRepository());
        good("service create -d --no-resolve-image --replicas 0 --name damaged app:1");
        cluster.expectBugs();
        cluster.commitElsewhere(new Change.RemoveSpec(
                Lookup.serviceByName(cluster.state(), "damaged").orElseThrow().spec()));
        String refusal = output("backup now damaged");
        assertThat(refusal).contains("its spec is missing");
        Await.until(
                "doctor names the service",
                Duration.ofSeconds(30),
                () -> output(PrintedCommand.in(refusal, "doctor"))
                        .lines()
                        .anyMatch(line -> line.contains("damaged") && line.contains("quarantined")));
    }
}
