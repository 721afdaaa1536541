package io.stackctl.cli.provision;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Status;
import io.grpc.inprocess.InProcessChannelBuilder;
import io.grpc.inprocess.InProcessServerBuilder;
import io.grpc.stub.StreamObserver;
import io.stackctl.cli.Stackctl;
import io.stackctl.cli.client.ClusterClient;
import io.stackctl.cli.client.connection.HostAddress;
import io.stackctl.cli.framework.AcceptOption;
import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.CommandException;
import io.stackctl.cli.framework.CommandHint;
import io.stackctl.cli.framework.GlobalOptions;
import io.stackctl.cli.framework.Terminal;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeId;
import io.stackctl.fixtures.NodeBuilder;
import io.stackctl.fixtures.PrintedCommand;
import io.stackctl.report.ServiceState;
import io.stackctl.wire.NodeCodec;
import io.stackctl.wire.Pairs;
import io.stackctl.wire.ServiceCodec;
import io.stackctl.wire.SpecCodec;
import io.stackctl.wire.proto.BackupsGrpc;
import io.stackctl.wire.proto.ClusterMessage;
import io.stackctl.wire.proto.ControlGrpc;
import io.stackctl.wire.proto.DaemonGrpc;
import io.stackctl.wire.proto.DaemonStatusReply;
import io.stackctl.wire.proto.DaemonStatusRequest;
import io.stackctl.wire.proto.DescribeBackupsReply;
import io.stackctl.wire.proto.DescribeBackupsRequest;
import io.stackctl.wire.proto.DiagnoseReply;
import io.stackctl.wire.proto.DiagnoseRequest;
import io.stackctl.wire.proto.InitClusterReply;
import io.stackctl.wire.proto.InitClusterRequest;
import io.stackctl.wire.proto.JoinClusterReply;
import io.stackctl.wire.proto.JoinClusterRequest;
import io.stackctl.wire.proto.JoinTokenReply;
import io.stackctl.wire.proto.JoinTokenRequest;
import io.stackctl.wire.proto.LeaveClusterReply;
import io.stackctl.wire.proto.LeaveClusterRequest;
import io.stackctl.wire.proto.ListNetworksReply;
import io.stackctl.wire.proto.ListNetworksRequest;
import io.stackctl.wire.proto.ListNodesReply;
import io.stackctl.wire.proto.ListNodesRequest;
import io.stackctl.wire.proto.ListStacksReply;
import io.stackctl.wire.proto.ListStacksRequest;
import io.stackctl.wire.proto.ListTasksReply;
import io.stackctl.wire.proto.ListTasksRequest;
import io.stackctl.wire.proto.ListTrustRulesReply;
import io.stackctl.wire.proto.ListTrustRulesRequest;
import io.stackctl.wire.proto.ListVolumesReply;
import io.stackctl.wire.proto.ListVolumesRequest;
import io.stackctl.wire.proto.ListWebhooksReply;
import io.stackctl.wire.proto.ListWebhooksRequest;
import io.stackctl.wire.proto.RemoveNodeReply;
import io.stackctl.wire.proto.RemoveNodeRequest;
import io.stackctl.wire.proto.ServiceStateMessage;
import io.stackctl.wire.proto.TrustRulesGrpc;
import io.stackctl.wire.proto.UnlockClusterReply;
import io.stackctl.wire.proto.UnlockClusterRequest;
import io.stackctl.wire.proto.UpdateNodeReply;
import io.stackctl.wire.proto.UpdateNodeRequest;
import io.stackctl.wire.proto.VolumesGrpc;
import io.stackctl.wire.proto.WebhooksGrpc;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;

/** Bare hosts named a to d, whose daemons form one cluster. Records every change in order. */
final class FakeHosts implements AutoCloseable {
    static final String TOKEN = "SWMTKN-1-secret";
    private static final Instant NOW = Instant.ofEpochSecond(1_000_000);

    final List<String> changes = new CopyOnWriteArrayList<>();
    final Map<String, Node> nodes = new ConcurrentSkipListMap<>();
    final Set<String> blocked = new HashSet<>();
    final ByteArrayOutputStream output = new ByteArrayOutputStream();
    final PackageOptions packages = new PackageOptions();
    final PlanOptions approval = new PlanOptions();
    final ReplaceOptions replace = new ReplaceOptions();
    final FirewallOptions firewall = new FirewallOptions();
    final List<ServiceState> services = new CopyOnWriteArrayList<>();
    final ListNetworksReply.Builder networks = ListNetworksReply.newBuilder();
    final ListVolumesReply.Builder volumes = ListVolumesReply.newBuilder();
    volatile boolean volumeFailover;
    final CommandContext context;
    private final Map<String, FakeHost> hosts = new TreeMap<>();
    private final Path directory;

    FakeHosts(Path directory) throws Exception {
        this.directory = directory;
        for (var name : List.of("a", "b", "c", "d")) {
            hosts.put(name, new FakeHost(name, hosts.size() + 1));
        }
        var printer = new PrintStream(output, true, StandardCharsets.UTF_8);
        context = new CommandContext(
                new Terminal(printer, printer, InputStream.nullInputStream(), false, false),
                Map.of("STACKCTL_CONFIG", directory.toString()),
                InstantSource.fixed(NOW),
                _ -> host("a").connect(),
                new GlobalOptions());
        context.globals().onCommandLine(() -> CommandHint.of("node", "add").withOption("--interface", "eth1"));
        packages.path = directory.toString();
        packages.carriedDirectory = Optional.empty();
        approval.yes = true;
        release("1.0.0");
    }

    void release(String version) throws Exception {
        var file = Files.writeString(directory.resolve("stackctl_" + version + "_amd64.deb"), version);
        var digest = MessageDigest.getInstance("SHA-256").digest(Files.readAllBytes(file));
        Files.writeString(
                directory.resolve("SHA256SUMS"), HexFormat.of().formatHex(digest) + "  " + file.getFileName());
    }

    FakeHost host(String name) {
        return Objects.requireNonNull(hosts.get(name));
    }

    SshSessions logins() {
        return new SshSessions(context, address -> {
            var host = hosts.get(address.host().replace(".example.com", ""));
            if (host == null) {
                throw CommandException.error("cannot resolve " + address.host());
            }
            return host;
        });
    }

    /** Runs the command that the message recommends on the host, and returns its output. It must succeed. */
    String follow(String name, String message, String prefix, String... completions) {
        return run(name, 0, PrintedCommand.in(message, prefix, completions));
    }

    String run(String name, int expectedCode, String... arguments) {
        output.reset();
        var there = new CommandContext(
                context.terminal(),
                context.environment(),
                context.clock(),
                _ -> host(name).connect(),
                new GlobalOptions());
        int code = Stackctl.run(there, arguments);
        String printed = output.toString(StandardCharsets.UTF_8);
        assertThat(code).as(printed).isEqualTo(expectedCode);
        return printed;
    }

    NodeSetup setup() {
        return new NodeSetup(context, logins(), packages, approval, firewall, new AcceptOption(), "");
    }

    /** Adds a worker, and returns the output. */
    String add(String name, String replaced) throws Exception {
        replace.node = replaced;
        output.reset();
        try (var cluster = context.connect()) {
            setup().add(cluster, SshSessions.parse(List.of(name)), Node.Role.WORKER, replace);
        }
        return output.toString(StandardCharsets.UTF_8);
    }

    /** Wipes the host. Its node stays in the cluster with the ID {@code old-NAME}, and is down. */
    void reinstall(String name) {
        var node = Objects.requireNonNull(nodes.remove(name));
        String id = "old-" + name;
        nodes.put(
                id,
                new Node(
                        new NodeId(id),
                        1,
                        node.role(),
                        node.availability(),
                        node.labels(),
                        node.description(),
                        node.status(),
                        NOW,
                        NOW));
        setState(id, Node.State.DOWN);
        host(name).installed = "";
    }

    void setState(String name, Node.State state) {
        nodes.computeIfPresent(
                name,
                (_, node) ->
                        node.with(new Node.NodeStatus(state, "", node.status().address()), NOW));
    }

    @Override
    public void close() {
        hosts.values().forEach(host -> host.daemon.shutdownNow());
    }

    private static <T> void respond(StreamObserver<T> to, T message) {
        to.onNext(message);
        to.onCompleted();
    }

    final class FakeHost implements RemoteShell {
        /** Lines of {@code inspect} that take precedence over the usual ones. */
        String facts = "";

        List<String> addresses;
        boolean installationFails;
        volatile boolean joinFails;
        boolean sudo;
        boolean access;
        boolean ufw;
        int uploads;
        String uploaded = "";

        /** What {@code check_dependency} prints for Java. */
        String java = "dependency=available";

        final List<String> ufwRules = new CopyOnWriteArrayList<>();
        volatile boolean locked;
        Runnable afterInstallation = () -> {};
        private String installed = "";
        private final String name;
        private final String channel = InProcessServerBuilder.generateName();
        private final io.grpc.Server daemon;

        FakeHost(String name, int number) throws IOException {
            this.name = name;
            addresses = List.of("eth0 192.0.2." + number + "/24", "eth1 10.1.0." + number + "/24");
            daemon = InProcessServerBuilder.forName(channel)
                    .addService(new Daemon(name))
                    .addService(new Control())
                    .addService(new Volumes())
                    .addService(new Backups())
                    .addService(new TrustRules())
                    .addService(new Webhooks())
                    .build()
                    .start();
        }

        @Override
        public HostAddress.Ssh address() {
            return new HostAddress.Ssh(name, Optional.empty());
        }

        @Override
        public String hostName() {
            return name + ".example.com";
        }

        @Override
        public void grantAccess() {
            access = true;
        }

        @Override
        public boolean usesSudo() {
            return sudo;
        }

        @Override
        public String run(List<String> step) throws CommandException {
            assertThat(step).noneMatch(word -> word.contains(TOKEN));
            return switch (step.getFirst()) {
                case "inspect" -> inspect();
                case "probe" ->
                    step.stream()
                            .skip(1)
                            .map(target -> target + "=" + probe(target))
                            .collect(Collectors.joining("\n"));
                case "source_address" -> "source=" + privateAddress();
                case "install_node" -> install(step.get(1));
                case "check_dependency" -> {
                    assertThat(step.get(1)).isEqualTo(DebianPackages.JAVA);
                    yield java;
                }
                case "await_daemon" -> "";
                case "add_ufw_rules" -> {
                    ufwRules.addAll(step.subList(1, step.size()));
                    yield "";
                }
                default -> throw new AssertionError(step);
            };
        }

        private String inspect() {
            return String.join(
                    "\n",
                    facts,
                    ufw ? "ufw=active" : "",
                    access ? "access=yes" : "",
                    locked ? "state=locked" : "",
                    "hostname=" + name,
                    "machine=x86_64\nglibc=2.36\nsystemd=yes\npackages=deb\nfree=9000",
                    "uplink=eth0\nengine-package=docker.io",
                    "time=" + NOW.getEpochSecond(),
                    "installed=" + installed,
                    "installed-architecture=" + (uploaded.endsWith("_all.deb") ? "all" : "amd64"),
                    "address=" + String.join("\naddress=", addresses),
                    Optional.ofNullable(nodes.get(name))
                            .map(node -> "state=active\nrestarted=yes\nnode=" + name + "\nadvertised="
                                    + node.status().address().replace(":2377", ""))
                            .orElse(""));
        }

        private String privateAddress() {
            return addresses.getLast().split("[ /]", -1)[1];
        }

        private String probe(String target) {
            for (var other : hosts.values()) {
                boolean isFiltered =
                        other.ufw && !other.name.equals(name) && target.equals(other.privateAddress() + ":2377");
                if (isFiltered
                        && !other.ufwRules.contains("allow proto tcp from " + privateAddress() + " to any port 2377")) {
                    return "blocked";
                }
            }
            boolean open = nodes.values().stream()
                    .anyMatch(node -> node.status().address().equals(target));
            return blocked.contains(target) ? "blocked" : open ? "open" : "closed";
        }

        private String install(String version) throws CommandException {
            if (installationFails) {
                throw CommandException.error(name + ": apt-get failed");
            }
            installed = version;
            changes.add("install " + name);
            afterInstallation.run();
            return "";
        }

        @Override
        public void upload(Path file) {
            assertThat(file).exists();
            uploads++;
            uploaded = String.valueOf(file.getFileName());
        }

        @Override
        public ClusterClient connect() {
            return ClusterClient.over(InProcessChannelBuilder.forName(channel).build());
        }

        @Override
        public void close() {}
    }

    private final class Daemon extends DaemonGrpc.DaemonImplBase {
        private final String name;

        Daemon(String name) {
            this.name = name;
        }

        @Override
        public void status(DaemonStatusRequest request, StreamObserver<DaemonStatusReply> to) {
            Node node = nodes.get(name);
            String membership = node != null ? "active" : "inactive";
            respond(
                    to,
                    DaemonStatusReply.newBuilder()
                            .setState(host(name).locked ? "locked" : membership)
                            .setNodeId(name)
                            .setCluster(ClusterMessage.newBuilder().setVolumeFailover(volumeFailover))
                            .setManager(node != null && node.role() == Node.Role.MANAGER)
                            .build());
        }

        @Override
        public void initCluster(InitClusterRequest request, StreamObserver<InitClusterReply> to) {
            add("init", Node.Role.MANAGER, request.getAdvertiseAddress());
            respond(to, InitClusterReply.getDefaultInstance());
        }

        @Override
        public void joinCluster(JoinClusterRequest request, StreamObserver<JoinClusterReply> to) {
            if (host(name).joinFails) {
                to.onError(Status.FAILED_PRECONDITION
                        .withDescription("join failed")
                        .asException());
                return;
            }
            add(
                    "join",
                    request.getToken().endsWith("MANAGER") ? Node.Role.MANAGER : Node.Role.WORKER,
                    request.getAdvertiseAddress());
            var availability =
                    Node.Availability.valueOf(request.getAvailability().toUpperCase(Locale.ROOT));
            nodes.computeIfPresent(name, (_, node) -> node.with(availability, NOW));
            respond(to, JoinClusterReply.getDefaultInstance());
        }

        @Override
        public void unlockCluster(UnlockClusterRequest request, StreamObserver<UnlockClusterReply> to) {
            host(name).locked = false;
            respond(to, UnlockClusterReply.getDefaultInstance());
        }

        @Override
        public void leaveCluster(LeaveClusterRequest request, StreamObserver<LeaveClusterReply> to) {
            host(name).facts = host(name).facts.replace("state=active", "");
            respond(to, LeaveClusterReply.getDefaultInstance());
        }

        private void add(String action, Node.Role role, String address) {
            changes.add(action + " " + role + " " + address);
            nodes.put(
                    name,
                    NodeBuilder.node(name, 1, NOW)
                            .with(role, NOW)
                            .with(new Node.NodeStatus(Node.State.READY, "", address + ":2377"), NOW));
        }
    }

    private static final class Backups extends BackupsGrpc.BackupsImplBase {
        @Override
        public void describeBackups(DescribeBackupsRequest request, StreamObserver<DescribeBackupsReply> to) {
            respond(to, DescribeBackupsReply.getDefaultInstance());
        }
    }

    private static final class TrustRules extends TrustRulesGrpc.TrustRulesImplBase {
        @Override
        public void listTrustRules(ListTrustRulesRequest request, StreamObserver<ListTrustRulesReply> to) {
            respond(to, ListTrustRulesReply.getDefaultInstance());
        }
    }

    private static final class Webhooks extends WebhooksGrpc.WebhooksImplBase {
        @Override
        public void listWebhooks(ListWebhooksRequest request, StreamObserver<ListWebhooksReply> to) {
            respond(to, ListWebhooksReply.getDefaultInstance());
        }
    }

    private final class Volumes extends VolumesGrpc.VolumesImplBase {
        @Override
        public void listVolumes(ListVolumesRequest request, StreamObserver<ListVolumesReply> to) {
            respond(to, volumes.build());
        }
    }

    private final class Control extends ControlGrpc.ControlImplBase {
        @Override
        public void listNodes(ListNodesRequest request, StreamObserver<ListNodesReply> to) {
            var reply = ListNodesReply.newBuilder().setLeader("b");
            nodes.values().forEach(node -> reply.addNodes(NodeCodec.toMessage(node)));
            respond(to, reply.build());
        }

        @Override
        public void listStacks(ListStacksRequest request, StreamObserver<ListStacksReply> to) {
            respond(to, ListStacksReply.getDefaultInstance());
        }

        @Override
        public void listNetworks(ListNetworksRequest request, StreamObserver<ListNetworksReply> to) {
            respond(to, networks.build());
        }

        @Override
        public void diagnose(DiagnoseRequest request, StreamObserver<DiagnoseReply> to) {
            respond(to, DiagnoseReply.getDefaultInstance());
        }

        @Override
        public void listTasks(ListTasksRequest request, StreamObserver<ListTasksReply> to) {
            var reply = ListTasksReply.newBuilder();
            services.forEach(service -> reply.addServices(ServiceStateMessage.newBuilder()
                    .setService(ServiceCodec.toMessage(service.service()))
                    .setSpec(SpecCodec.toMessage(service.spec()))));
            nodes.values().forEach(node -> reply.addNodes(NodeCodec.toMessage(node)));
            respond(to, reply.build());
        }

        @Override
        public void joinToken(JoinTokenRequest request, StreamObserver<JoinTokenReply> to) {
            respond(
                    to,
                    JoinTokenReply.newBuilder()
                            .setToken(TOKEN + request.getRole())
                            .build());
        }

        @Override
        public void removeNode(RemoveNodeRequest request, StreamObserver<RemoveNodeReply> to) {
            if (Objects.requireNonNull(nodes.get(request.getNode())).role() == Node.Role.MANAGER) {
                to.onError(Status.FAILED_PRECONDITION
                        .withDescription("a manager must be demoted first")
                        .asException());
                return;
            }
            nodes.remove(request.getNode());
            respond(to, RemoveNodeReply.getDefaultInstance());
        }

        @Override
        public void updateNode(UpdateNodeRequest request, StreamObserver<UpdateNodeReply> to) {
            if (request.getRole().name().endsWith("WORKER")) {
                nodes.computeIfPresent(request.getNode(), (_, node) -> node.with(Node.Role.WORKER, NOW));
            }
            nodes.computeIfPresent(request.getNode(), (_, node) -> {
                var labels = new TreeMap<>(node.labels());
                labels.putAll(Pairs.fromMessages(request.getAddLabelsList()));
                return node.with(labels, NOW);
            });
            respond(to, UpdateNodeReply.getDefaultInstance());
        }
    }
}
