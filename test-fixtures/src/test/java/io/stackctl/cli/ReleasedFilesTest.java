package io.stackctl.cli;

import static io.stackctl.node.store.ReleasedSamples.CLUSTER;
import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Server;
import io.grpc.inprocess.InProcessChannelBuilder;
import io.grpc.inprocess.InProcessServerBuilder;
import io.stackctl.cli.client.ClusterClient;
import io.stackctl.cli.client.call.ManagerAddressCache;
import io.stackctl.cli.client.connection.HostAddress;
import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Node;
import io.stackctl.fixtures.Await;
import io.stackctl.fixtures.node.MemoryStore;
import io.stackctl.node.control.ContainedBugs;
import io.stackctl.node.control.leader.Peers;
import io.stackctl.node.control.registry.ImageDigests;
import io.stackctl.node.store.ReleasedSamples;
import io.stackctl.node.trust.Caller;
import io.stackctl.node.wiring.ControlPlane;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** This CLI and this manager, on the state that a release stored and with the files that were deployed to it. */
@Tag("slow")
class ReleasedFilesTest {
    private static final Path FILES = ReleasedSamples.DIRECTORY.resolve("files");
    private static final Path CLUSTER_FILES = ReleasedSamples.file(CLUSTER, "files");
    private static final Duration LIMIT = Duration.ofMinutes(1);

    @TempDir
    private Path directory = Path.of("");

    static Stream<String> samplesOfShop() throws IOException {
        return ReleasedSamples.names().stream()
                .filter(name -> !List.of("57e800e", "bc34167", CLUSTER, ReleasedSamples.STORAGE)
                        .contains(name));
    }

    /** The changelog of 2.0.0 lists this change. */
    @ParameterizedTest
    @MethodSource("samplesOfShop")
    void theOriginalFileOnlyEndsTheRetriesOfTheScheduledJob(String sample) throws Exception {
        try (var manager = new Manager(ReleasedSamples.upgraded(ReleasedSamples.backup(sample)))) {
            String file = FILES.resolve("shop.yml").toString();

            assertThat(manager.run("diff", "--resolve-image", "never", "-c", file, "shop")
                            .out())
                    .startsWith("""
                            shop  revision 2 -> 3 (not applied)
                            ~ service nightly        in place: no task restarts
                                deploy.restart_policy.condition  any -> none
                            Volume shop_data: on m1
                            Placement: no task starts
                            Plan: 0 to create, 1 to change (0 tasks restart), 0 to remove.\
                            """);
        }
    }

    @Test
    void theOriginalFileChangesNothingInFormat14() throws Exception {
        try (var manager = new Manager(ReleasedSamples.upgraded(ReleasedSamples.backup("bc34167")))) {
            manager.assertUnchangedBy(FILES.resolve("shop.yml"), "shop");
        }
    }

    /** The changelog of 3.0.0 lists that change. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theFilesWithEachKindOfMountChangeOnlyTheUploadOfTwoOwners(boolean upgraded) throws Exception {
        ClusterState stored = ReleasedSamples.backup(ReleasedSamples.STORAGE);
        Path files = ReleasedSamples.file(ReleasedSamples.STORAGE, "files");
        try (var manager = new Manager(upgraded ? ReleasedSamples.upgraded(stored) : stored)) {
            manager.assertUnchangedBy(files.resolve("shop.yml"), "shop");
            String notes = files.resolve("notes/compose.yaml").toString();
            assertThat(manager.run("diff", "--resolve-image", "never", "-c", notes, "--project", "notes")
                            .out()
                            .lines())
                    .filteredOn(line -> line.matches("[-+~] service .*"))
                    .map(line -> line.split(" +", -1)[2])
                    .containsExactly("other-owner", "owner");
        }
    }

    /** The file of this release's {@code shop} is lost, so the release's own export stands in for it. */
    @Test
    void theFilesOfTheFirstReleaseChangeNothing() throws Exception {
        Path export = Files.writeString(directory.resolve("shop.yml"), recorded("57e800e", "export shop"));
        try (var manager = new Manager(ReleasedSamples.upgraded(ReleasedSamples.backup("57e800e")))) {
            manager.assertUnchangedBy(FILES.resolve("demo.yml"), "demo");
            manager.assertUnchangedBy(export, "shop");
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theFilesOfTheClusterChangeNothing(boolean upgraded) throws Exception {
        ClusterState stored = ReleasedSamples.backup(CLUSTER);
        try (var manager = new Manager(upgraded ? ReleasedSamples.upgraded(stored) : stored)) {
            for (String stack : List.of("store", "renamed", "blog")) {
                assertThat(manager.run("export", stack).out()).isEqualTo(recorded(CLUSTER, "export " + stack));
            }
            manager.assertUnchangedBy(CLUSTER_FILES.resolve("store.yml"), "store");
            manager.assertUnchangedBy(CLUSTER_FILES.resolve("renamed.yml"), "renamed");
            manager.assertUnchangedBy(CLUSTER_FILES.resolve("migrated.yml"), "migrated");
            manager.assertUnchangedBy(CLUSTER_FILES.resolve("blog/compose.yaml"), "--project", "blog");
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aRollbackGivesARemovedServiceItsFormerAddress(boolean upgraded) throws Exception {
        String address = Files.readString(ReleasedSamples.file(CLUSTER, "former-address.txt"));
        ClusterState stored = ReleasedSamples.backup(CLUSTER);
        try (var manager = new Manager(upgraded ? ReleasedSamples.upgraded(stored) : stored)) {
            manager.run("rollback", "--detach", "--allow-pending", "renamed");

            var restored = Await.value(
                    "the service has a virtual IP",
                    LIMIT,
                    () -> manager.state()
                            .services()
                            .values()
                            .filter(service -> service.name().equals("renamed_old"))
                            .flatMap(service -> service.addresses().values().stream())
                            .findFirst());
            assertThat(address).startsWith(restored + "/");
        }
    }

    @Test
    void theContextOpens() throws Exception {
        Path config = ReleasedSamples.unpack(CLUSTER, "config.tar.gz", directory.resolve("config"));
        try (var manager = new Manager(ReleasedSamples.backup(CLUSTER))) {
            assertThat(manager.run("context", "inspect").out())
                    .contains(
                            "\"Name\": \"production\"",
                            "\"Description\": \"Three managers\"",
                            "\"CertificateExpires\": \"2028-01-06T18:02:27Z\"",
                            "\"ClusterID\": \""
                                    + manager.state()
                                            .settings()
                                            .id()
                                            .orElseThrow()
                                            .value());
            assertThat(manager.run("ls").out()).isEqualTo(recorded(CLUSTER, "ls"));

            var host = (HostAddress.Tcp) manager.requestedHosts.getLast();
            assertThat(host).hasToString("tcp://192.168.99.1:2377");
            assertThat(host.certificate()).contains(config.resolve("contexts/production.pem"));
            assertThat(new ManagerAddressCache(host.managersFile()).candidates(List.of(host)))
                    .map(HostAddress::toString)
                    .containsExactlyInAnyOrder(
                            "tcp://192.168.99.1:2377", "tcp://192.168.99.2:2377", "tcp://192.168.99.3:2377");
        }
    }

    private static String recorded(String sample, String command) throws IOException {
        String all = Files.readString(ReleasedSamples.file(sample, "expected.txt"));
        return all.split("(?m)^== " + command + "\n", 2)[1].split("(?m)^== ", 2)[0];
    }

    /** A manager without agents. Whatever host the CLI asks for, it reaches this manager. */
    private final class Manager implements AutoCloseable {
        private final String name = UUID.randomUUID().toString();
        private final CompletableFuture<Throwable> fatal = new CompletableFuture<>();
        private final List<HostAddress> requestedHosts = new ArrayList<>();
        private final String hostDirectory = Files.readString(
                        ReleasedSamples.file(ReleasedSamples.STORAGE, "host-directory.txt"))
                .strip();
        private final ControlPlane control;
        private final Server server;

        Manager(ClusterState stored) throws Exception {
            control = new ControlPlane(
                    new MemoryStore(isolated(stored)),
                    Peers.none(stored.nodes().keys().findFirst().orElseThrow()),
                    new ImageDigests((_, _) -> Optional.empty()),
                    Optional::empty,
                    fatal::complete);
            var builder = InProcessServerBuilder.forName(name).intercept(Caller.local());
            control.services().forEach(builder::addService);
            server = builder.build().start();
            control.start();
            Await.until("the manager leads", LIMIT, () -> control.metrics().isLeader());
        }

        /** Removes the addresses and directories that a leader would contact, because they are not this test's. */
        private static ClusterState isolated(ClusterState state) {
            var changes = new ArrayList<Change>();
            state.webhooks().keys().forEach(hook -> changes.add(new Change.RemoveWebhook(hook)));
            state.backupRepositories().keys().forEach(key -> changes.add(new Change.RemoveBackupRepository(key)));
            for (Node node : state.nodes()) {
                Node.NodeStatus old = node.status();
                var status = new Node.NodeStatus(old.state(), old.message(), "", old.backBy(), old.sync());
                changes.add(new Change.PutNode(node.with(status, state.at())));
            }
            return state.with(changes);
        }

        ClusterState state() {
            return control.state();
        }

        void assertUnchangedBy(Path file, String... stack) {
            var diff = Stream.of("diff", "--exit-code", "--resolve-image", "never", "-c", file.toString());
            run(Stream.concat(diff, Stream.of(stack)).toArray(String[]::new));
        }

        CliRun run(String... arguments) {
            var environment = Map.of(
                    "USER",
                    "tester",
                    "RELEASE",
                    "2",
                    "HOST_DIRECTORY",
                    hostDirectory,
                    "STACKCTL_CONFIG",
                    directory.resolve("config").toString(),
                    "DOCKER_HOST",
                    "unix://" + directory.resolve("no-engine.sock"));
            var run = CliRun.run(environment, "", this::connect, arguments);
            assertThat(run.code())
                    .as(String.join(" ", arguments) + "\n" + run.all())
                    .isZero();
            return run;
        }

        private ClusterClient connect(HostAddress host) {
            requestedHosts.add(host);
            return ClusterClient.over(InProcessChannelBuilder.forName(name).build());
        }

        @Override
        public void close() {
            var bugs = control.metrics().bugs();
            server.shutdownNow();
            control.close();
            assertThat(fatal).isNotDone();
            ContainedBugs.assertNone(bugs);
        }
    }
}
