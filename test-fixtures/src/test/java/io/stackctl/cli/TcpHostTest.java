package io.stackctl.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.ManagedChannel;
import io.stackctl.cli.client.ClusterClient;
import io.stackctl.cli.client.connection.HostAddress;
import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.GlobalOptions;
import io.stackctl.cli.framework.Terminal;
import io.stackctl.cluster.ClientId;
import io.stackctl.cluster.ClusterId;
import io.stackctl.cluster.ClusterSettings;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.RequestId;
import io.stackctl.cluster.Trust;
import io.stackctl.fixtures.FreePorts;
import io.stackctl.fixtures.PrintedCommand;
import io.stackctl.fixtures.node.MemoryStore;
import io.stackctl.node.ClientChannel;
import io.stackctl.node.control.leader.Peers;
import io.stackctl.node.control.registry.ImageDigests;
import io.stackctl.node.control.request.InitializeCluster;
import io.stackctl.node.io.EventLoops;
import io.stackctl.node.trust.Authority;
import io.stackctl.node.trust.Dialer;
import io.stackctl.node.trust.NodeCertificate;
import io.stackctl.node.trust.NodeCredentials;
import io.stackctl.node.trust.NodePort;
import io.stackctl.node.trust.Operator;
import io.stackctl.node.trust.PeerAddress;
import io.stackctl.node.trust.RootRotationStart;
import io.stackctl.node.trust.SigningRequest;
import io.stackctl.node.trust.Subject;
import io.stackctl.node.wiring.ControlPlane;
import io.stackctl.spec.Subnet;
import io.stackctl.wire.proto.ControlGrpc;
import io.stackctl.wire.proto.UpdateClusterRequest;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests tcp:// connections with a client certificate against a real in-process manager and its port. */
@Tag("slow")
class TcpHostTest {
    private static final Duration LIMIT = Duration.ofSeconds(30);
    private static final NodeId MANAGER = new NodeId("manager1");
    private static final ClusterId CLUSTER = new ClusterId("cluster-1");

    @TempDir
    private Path directory = Path.of("");

    private final EventLoops loops = EventLoops.start(2);
    private final CompletableFuture<Throwable> fatal = new CompletableFuture<>();
    private final Authority authority = Authority.create(Instant.now());
    private final Trust trust = authority.trust(Trust.CERTIFICATE_LIFE);
    private NodeCredentials own;
    private ControlPlane manager;
    private NodePort port;

    @BeforeEach
    void found() throws Exception {
        manager = new ControlPlane(
                new MemoryStore(),
                Peers.none(MANAGER),
                new ImageDigests((_, _) -> Optional.empty()),
                Optional::empty,
                fatal::complete);
        manager.start();
        manager.initializeCluster(
                new InitializeCluster(
                        new RequestId("found"),
                        CLUSTER,
                        MANAGER,
                        1,
                        "manager-host",
                        "127.0.0.1:2377",
                        Node.Availability.ACTIVE,
                        List.of(Subnet.parse("10.20.0.0/16").orElseThrow()),
                        24,
                        5,
                        Duration.ofMinutes(5),
                        trust,
                        Optional.empty(),
                        ClusterSettings.DATA_PATH_PORT,
                        ClusterSettings.DATA_PATH_RANGE,
                        0),
                LIMIT);
        own = credentials(Node.Role.MANAGER);
        port = open(own);
        manager.serve(port);
    }

    private NodeCredentials credentials(Node.Role role) throws Exception {
        var request = SigningRequest.create();
        var chain = authority.issue(
                request.encoded(), new Subject(MANAGER, role, CLUSTER), Trust.CERTIFICATE_LIFE, Instant.now());
        return NodeCredentials.of(request.withCertificate(chain), trust.root());
    }

    private NodePort open(NodeCredentials shown) throws Exception {
        return NodePort.open(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                loops,
                shown,
                manager::state,
                InstantSource.system());
    }

    @AfterEach
    void stop() {
        port.close();
        manager.close();
        loops.close();
        assertThat(fatal).isNotDone();
    }

    private ManagedChannel local() {
        return new Dialer(loops, own).dial(new PeerAddress("127.0.0.1", port.port()));
    }

    private CliRun run(String line) {
        return run(Map.of(), line.split(" ", -1));
    }

    /** Runs a command. A unix:// host represents the manager's local socket, but is served through its TCP port. */
    private CliRun run(Map<String, String> variables, String... arguments) {
        var out = new ByteArrayOutputStream();
        var err = new ByteArrayOutputStream();
        var terminal = new Terminal(
                new PrintStream(out, true, StandardCharsets.UTF_8),
                new PrintStream(err, true, StandardCharsets.UTF_8),
                InputStream.nullInputStream(),
                false,
                false);
        var environment = new HashMap<>(variables);
        environment.put("USER", "tester");
        environment.put("STACKCTL_CONFIG", directory.resolve("config").toString());
        var context = new CommandContext(
                terminal,
                environment,
                InstantSource.system(),
                host -> host instanceof HostAddress.Tcp ? ClusterClient.connect(host) : ClusterClient.over(local()),
                new GlobalOptions());
        int code = Stackctl.run(context, arguments);
        return new CliRun(code, out.toString(StandardCharsets.UTF_8), err.toString(StandardCharsets.UTF_8));
    }

    private CliRun good(String line) {
        var run = run(line);
        assertThat(run.code()).as(line + "\n" + run.all()).isZero();
        return run;
    }

    private void createContext() {
        var created = good("context create prod --host tcp://127.0.0.1:" + port.port()
                + " --role admin --certificate-from unix:///manager.sock --valid 5d");
        assertThat(created.err()).startsWith("client certificate tester@prod (").contains(") is valid until ");
    }

    private Path kept() {
        return directory.resolve("config/contexts/prod.pem");
    }

    @Test
    void aContextWithACertificateReachesTheManagerAndShowsNoKey() throws Exception {
        createContext();
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(kept())))
                .isEqualTo("rw-------");
        good("context use prod");
        assertThat(good("node ls --format {{.Hostname}}").out()).isEqualTo("manager-host\n");
        assertThat(good("swarm client ls").out()).contains("tester@prod", "for 5 days");
        assertThat(good("context ls").out()).contains("tcp://127.0.0.1:" + port.port(), "for 5 days");
        var shown = good("context inspect prod").out()
                + good("context inspect --pretty prod").out();
        assertThat(shown)
                .contains("\"CertificateExpires\": \"", "\"ClusterID\": \"cluster-1\"", "Client certificate: ")
                .doesNotContain("PRIVATE");
        assertThat(Files.readString(kept())).contains("PRIVATE KEY");
        assertThat(run("swarm leave").err()).startsWith("this command acts on the daemon's host");
        assertThat(good("context rm -f prod").err()).contains("; revoke it with stackctl swarm client rm ");
        assertThat(kept()).doesNotExist();
    }

    @Test
    void aContextContinuesWithAnotherManagerWhenTheNamedOneIsGone() throws Exception {
        createContext();
        good("--context prod node ls");
        var managers = directory.resolve("config/contexts/prod.managers");
        assertThat(managers).hasContent("127.0.0.1:2377");

        int gone = FreePorts.next();
        var context = directory.resolve("config/contexts/prod.properties");
        Files.writeString(context, "host=tcp://127.0.0.1:" + gone + "\n");
        Files.writeString(managers, "127.0.0.1:" + port.port() + "\n");
        assertThat(good("--context prod node ls -q").out()).isEqualTo("manager1\n");
        good("context rm -f prod");
        assertThat(managers).doesNotExist();
    }

    /** A restored copy of a cluster has the labels and the certificates of the original. */
    @Test
    void aContextDoesNotFollowTheLabelsOfItsOwnHost() {
        createContext();
        good("-H unix:///manager.sock node update --label-add stackctl.public-address=original.invalid manager1");
        good("--context prod node ls");
        assertThat(good("context inspect --pretty prod").out()).doesNotContain("original.invalid");
    }

    @Test
    void theVariableMayContainTheCertificateItself() throws Exception {
        var pem = good("--host unix:///manager.sock swarm client create ci --role admin -o -")
                .out();
        var host = "tcp://127.0.0.1:" + port.port();
        var bytes = pem.getBytes(StandardCharsets.UTF_8);
        for (var value : List.of(
                pem,
                pem.replace("\n", "\\n"),
                pem.replace("\n", "\r\n"),
                pem.replace('\n', ' '),
                Base64.getEncoder().encodeToString(bytes),
                Base64.getMimeEncoder().encodeToString(bytes))) {
            var variables = Map.of("STACKCTL_HOST", host, "STACKCTL_CERTIFICATE", value);
            assertThat(run(variables, "node", "ls", "-q").out()).isEqualTo("manager1\n");
            assertThat(run(variables, "swarm", "trust", "login", "--ca-digest", "sha256:" + "0".repeat(64))
                            .err())
                    .startsWith("$STACKCTL_CERTIFICATE already contains a certificate");
            assertThat(run(variables, "--certificate", value, "ls").err()).startsWith("--certificate takes a file");
            var truncated =
                    Map.of("STACKCTL_HOST", host, "STACKCTL_CERTIFICATE", value.substring(0, value.length() - 99));
            assertThat(run(truncated, "ls").err())
                    .startsWith("$STACKCTL_CERTIFICATE is not a client certificate")
                    .hasLineCount(1);
        }
    }

    @Test
    void aPipelineNamesAHostAndAFile() throws Exception {
        var file = directory.resolve("ci.pem");
        assertThat(good("--host unix:///manager.sock swarm client create ci --role admin -o " + file)
                        .out())
                .isEqualTo(file + "\n");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                .isEqualTo("rw-------");
        var host = "tcp://127.0.0.1:" + port.port();
        var byVariables =
                run(Map.of("STACKCTL_HOST", host, "STACKCTL_CERTIFICATE", file.toString()), "node", "ls", "-q");
        assertThat(byVariables.out()).isEqualTo("manager1\n");
        assertThat(good("--host " + host + " --certificate " + file + " node ls -q")
                        .out())
                .isEqualTo("manager1\n");
        assertThat(good("context create copy --host " + host + " --certificate " + file)
                        .err())
                .contains("Successfully created");
        assertThat(good("--context copy node ls -q").out()).isEqualTo("manager1\n");
        assertThat(run("--host " + host + " node ls").err())
                .startsWith(host + " requires a client certificate: specify its file with --certificate or"
                        + " $STACKCTL_CERTIFICATE");
        assertThat(run("--host unix:///manager.sock swarm client create ci --role admin -o " + file)
                        .err())
                .contains("already exists");
        assertThat(run("--host unix:///manager.sock swarm client create a/b --role admin -o " + directory.resolve("x"))
                        .err())
                .startsWith("client name \"a/b\" is invalid");
        assertThat(run("--host unix:///manager.sock swarm client create c --role admin --valid 999d -o "
                                + directory.resolve("x"))
                        .err())
                .startsWith("the lifetime of a client certificate must be between 5 minutes and 366 days");
        assertThat(directory.resolve("x")).doesNotExist();
    }

    @Test
    void aRenewedCertificateTakesThePlaceOfTheOldOne() throws Exception {
        createContext();
        var before = Files.readString(kept());
        var id = good("--context prod swarm client ls -q").out();
        good("context update prod --renew --valid 9d");
        assertThat(Files.readString(kept())).isNotEqualTo(before);
        var now = good("--context prod swarm client ls -q").out();
        assertThat(now).hasSameSizeAs(id).isNotEqualTo(id);
        assertThat(good("context ls").out()).contains("for 9 days");
        good("context update prod --description main");
        assertThat(good("--context prod node ls -q").out()).isEqualTo("manager1\n");
    }

    @Test
    void oneThatWasRevokedIsRefusedWithTheReason() throws Exception {
        createContext();
        var copy = Files.copy(kept(), directory.resolve("copy.pem"));
        assertThat(good("--context prod swarm client rm tester@prod").out()).isEqualTo("tester@prod\n");
        assertThat(good("-H unix:///manager.sock swarm client ls -q").out()).isEmpty();
        assertThat(run("--host tcp://127.0.0.1:" + port.port() + " --certificate " + copy + " node ls")
                        .err())
                .startsWith("Permission denied: client certificate ")
                .contains(" was revoked; an operator can create a new certificate with: stackctl swarm client create");
    }

    @Test
    void oneThatHasEndedIsNamedWithItsTime() throws Exception {
        var yesterday = Instant.now().minus(Duration.ofDays(1));
        var shown = ClientChannel.Shown.made(request ->
                authority.issue(request, new Operator(new ClientId("old"), CLUSTER), Duration.ofHours(1), yesterday));
        var file = Files.writeString(directory.resolve("old.pem"), shown.chain() + shown.key() + trust.root());
        var run = run("--host tcp://127.0.0.1:" + port.port() + " --certificate " + file + " node ls");
        assertThat(run.err())
                .startsWith("the client certificate " + file + " expired at ")
                .contains("this host's clock reads");
        assertThat(run("context create old --host tcp://127.0.0.1 --certificate " + file)
                        .err())
                .startsWith("the client certificate " + file + " expired at ");

        var renewed = directory.resolve("new.pem");
        good("-H unix:///manager.sock "
                + String.join(
                        " ",
                        PrintedCommand.in(
                                run.err(), "swarm client create", "NAME -> new", "PATTERN -> shop", "-o " + renewed)));
        good("--host tcp://127.0.0.1:" + port.port() + " --certificate " + renewed + " node ls");
    }

    @ParameterizedTest
    @CsvSource({"29, WARNING: the client certificate , expires at", "31, the client certificate , expired at"})
    void theRemedyForAnExpiryKeepsTheGrant(int age, String start, String verb) throws Exception {
        var adminFile = directory.resolve("admin.pem");
        good("-H unix:///manager.sock swarm client create admin --role admin -o " + adminFile);
        var admin = "--host tcp://127.0.0.1:" + port.port() + " --certificate " + adminFile + " ";
        var issued = good(admin + "swarm client create ci --role deploy --stack shop --stack blog"
                + " --allow network=proxy -o -");
        assertThat(issued.err()).contains("with role deploy for stacks shop, blog");
        Files.writeString(directory.resolve("ci.pem"), issued.out());
        good("context create prod --host tcp://127.0.0.1:" + port.port() + " --certificate "
                + directory.resolve("ci.pem"));
        assertThat(good("--context prod ls").err()).doesNotContain("expire");
        var aged = ClientChannel.Shown.made(request -> authority.issue(
                request,
                new Operator(new ClientId("old"), CLUSTER),
                Duration.ofDays(30),
                Instant.now().minus(Duration.ofDays(age))));
        var heading = issued.out().lines().findFirst().orElseThrow();
        Files.writeString(kept(), heading + "\n" + aged.chain() + aged.key() + trust.root());

        var advice = run("--context prod ls").err();

        assertThat(advice).startsWith(start).contains(verb, "--allow network=proxy --valid 30d");
        var inDirectory = "ci-after -> " + directory.resolve("ci-after");
        var create = String.join(" ", PrintedCommand.in(advice, "swarm client create", inDirectory));
        assertThat(good(admin + create).err()).contains("with role deploy for stacks shop, blog");
        good(String.join(" ", PrintedCommand.in(advice, "context update", inDirectory)));
        assertThat(good("--context prod ls").err()).doesNotContain("expire");
    }

    @ParameterizedTest
    @CsvSource({
        "--role admin, --role deploy --stack shop, 29, create ci --role deploy --stack shop --valid 30d",
        "--role deploy --stack shop*, --role view --stack blog, 29, create ci --role view --stack blog --valid 30d",
        "--role deploy --stack shop, --role admin, 29, context update prod --renew",
        "--role admin, --role deploy --stack shop, 31, create ci --role deploy --stack PATTERN"
    })
    void theRemedyForAnExpiryFollowsAChangedRole(String issuedWith, String changedTo, int age, String remedy)
            throws Exception {
        var local = "-H unix:///manager.sock swarm client ";
        good((local + "create ci -o " + directory.resolve("ci.pem") + " " + issuedWith).strip());
        good("context create prod --host tcp://127.0.0.1:" + port.port() + " --certificate "
                + directory.resolve("ci.pem"));
        good(local + "update ci " + changedTo);
        var id = manager.state().trust().orElseThrow().clients().getFirst().id();
        var aged = ClientChannel.Shown.made(request -> authority.issue(
                request,
                new Operator(id, CLUSTER),
                Duration.ofDays(30),
                Instant.now().minus(Duration.ofDays(age))));
        var heading = Files.readAllLines(directory.resolve("ci.pem")).getFirst();
        Files.writeString(kept(), heading + "\n" + aged.chain() + aged.key() + trust.root());

        assertThat(run("--context prod ls").err()).contains(remedy).doesNotContain("--role admin");
    }

    @Test
    void anyOtherServerThatRespondsIsNamed() throws Exception {
        createContext();
        try (var worker = open(credentials(Node.Role.WORKER))) {
            good("context update prod --host tcp://127.0.0.1:" + worker.port());
            assertThat(run("--context prod ls").err())
                    .startsWith("This node is not a swarm manager. Worker nodes can't");
        }
        int gone = FreePorts.next();
        good("context update prod --host tcp://127.0.0.1:" + gone);
        assertThat(run("--context prod ls").err())
                .startsWith("cannot connect to tcp://127.0.0.1:" + gone
                        + ": connection refused. Check that the node is a manager");
        try (var other = new ServerSocket(0, 5, InetAddress.getLoopbackAddress())) {
            Thread.ofVirtual().start(() -> respondInPlainText(other));
            good("context update prod --host tcp://127.0.0.1:" + other.getLocalPort());
            assertThat(run("--context prod ls").err()).startsWith("the server does not speak TLS");
        }
        var unknown = Authority.create(Instant.now());
        var request = SigningRequest.create();
        var chain = unknown.issue(
                request.encoded(),
                new Subject(MANAGER, Node.Role.MANAGER, new ClusterId("other")),
                LIMIT,
                Instant.now());
        var foreign = unknown.trust(Trust.CERTIFICATE_LIFE).root();
        try (var theirs = open(NodeCredentials.of(request.withCertificate(chain), foreign))) {
            good("context update prod --host tcp://127.0.0.1:" + theirs.port());
            assertThat(run("--context prod ls").err())
                    .startsWith("tcp://127.0.0.1:" + theirs.port() + " does not belong to swarm cluster-1");
        }
    }

    private static void respondInPlainText(ServerSocket server) {
        while (true) {
            try (var caller = server.accept()) {
                caller.getOutputStream().write("HTTP/1.1 400 Bad Request\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
                caller.getInputStream().read();
            } catch (IOException closed) {
                return;
            }
        }
    }

    @Test
    void aRotationOfTheRootIsOutlivedWhileItLastsAndEndsTheCertificate() throws Exception {
        createContext();
        var now = manager.state().trust().orElseThrow();
        var rotating = new RootRotationStart(now, Optional.empty(), Instant.now())
                .begin(new RootRotationStart.RotationTarget("", "", List.of()));
        own.setTrustedRoots(rotating.trustedRoots());
        own.renew(issued(Authority.of(rotating).orElseThrow()));
        assertThat(good("--context prod node ls -q").out()).isEqualTo("manager1\n");

        var root = rotating.rotation().orElseThrow().root();
        own.setTrustedRoots(root);
        own.renew(issued(
                Authority.of(rotating.rotated(rotating.rotation().get(), "", now.workerSecret(), now.managerSecret()))
                        .orElseThrow()));
        assertThat(run("--context prod node ls").err())
                .startsWith("tcp://127.0.0.1:" + port.port() + " is not trusted")
                .contains("If the swarm's root certificate was rotated, create a new client certificate");
    }

    /** The key is generated only once, and the response that first carried it may have been lost. */
    @Test
    void aClientThatRequestsALockAgainReceivesItsKey() {
        var channel = local();
        try {
            var control = ControlGrpc.newBlockingStub((io.grpc.Channel) channel);
            var request = UpdateClusterRequest.newBuilder()
                    .setRequestId("lock")
                    .setAutolock(true)
                    .build();
            var key = control.updateCluster(request).getUnlockKey();
            assertThat(key).startsWith("SWMKEY-1-");
            assertThat(control.updateCluster(request).getUnlockKey()).isEqualTo(key);
            var later = request.toBuilder().setRequestId("later").build();
            assertThat(control.updateCluster(later).getUnlockKey()).isEmpty();
        } finally {
            channel.shutdownNow();
        }
    }

    private static NodeCertificate issued(Authority by) throws Exception {
        var request = SigningRequest.create();
        return request.withCertificate(by.issue(
                request.encoded(),
                new Subject(MANAGER, Node.Role.MANAGER, CLUSTER),
                Trust.CERTIFICATE_LIFE,
                Instant.now()));
    }
}
