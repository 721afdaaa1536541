package io.stackctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.fixtures.PrintedCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Follows the advice about volumes on a manager and a worker, and checks which data the service ends up with. */
@Tag("slow")
class VolumeRemediesTest {
    private static RemedyHost a;

    private static RemedyHost b;

    private static int stacks;

    private final String stack = "s" + ++stacks;
    private final String db = stack + "_db";
    private final String data = stack + "_data";

    @BeforeAll
    static void start(@TempDir Path root) throws IOException {
        a = new RemedyHost(root, "a");
        b = new RemedyHost(root, "b");
        a.init();
        b.join(a, "worker");
    }

    @AfterAll
    static void stop() {
        Stream.of(b, a).filter(Objects::nonNull).forEach(RemedyHost::close);
    }

    @AfterEach
    void reset() {
        a.good("rm --detach " + stack);
        a.good("node update --availability active b");
    }

    private String deployment(String... services) throws IOException {
        return a.deployment(stack, "services: {" + String.join(", ", services) + "}\nvolumes: {data: {}, logs: {}}");
    }

    private static String service(String name, String mounts, String deploy) {
        return "%s: {<<: *app, volumes: [%s], deploy: {%s, %s}}".formatted(name, mounts, RemedyHost.QUICK, deploy);
    }

    private static String on(String node) {
        return "placement: {constraints: [node.hostname == " + node + "]}";
    }

    private String database(String deploy) throws IOException {
        return deployment(service("db", "data:/data", deploy));
    }

    /** Runs a replica on the host, with {@code name} as its data. A second replica runs on the manager. */
    private void deployOn(String name, RemedyHost host, int replicas) throws IOException {
        host.volumes.write(data, name);
        if (replicas == 2) {
            a.volumes.write(data, "a");
        }
        a.good(database("replicas: " + replicas));
        assertThat(host.dataOf(db)).isEqualTo(name);
    }

    private String waitReason(String text) {
        return a.await("ps --no-trunc " + stack, text);
    }

    private String loseVolume() {
        a.good("stop " + db);
        b.volumes.remove(data);
        a.good("start --detach " + db);
        return waitReason("has disappeared");
    }

    @Test
    void aMovedVolumeIsNotReportedAsLeftBehind() throws IOException {
        deployOn("b", b, 1);
        a.good("volume move " + data + " a");

        assertThat(a.dataOf(db)).isEqualTo("b");
        assertThat(a.good("ps --format {{.Node}}:{{.Warnings}} " + stack).lines())
                .containsExactly("a:", "b:");
    }

    @Test
    void givingUpDataIsStatedWithoutATerminal() throws IOException {
        deployOn("b", b, 1);
        a.good("volume move " + data + " a");

        assertThat(a.good("volume move --use-existing " + data + " b")).contains("no longer see the data on node a");
        loseVolume();
        assertThat(a.good("volume forget " + data)).contains("without this data");
    }

    @Test
    void aRefusedMoveBackSaysWhatEachRemedyGivesUp() throws IOException {
        b.volumes.write(data, "old");
        a.good(deployment(service("db", "data:/data, logs:/logs", "")));
        a.good("volume move " + data + " a");
        a.volumes.write(data, "new");
        assertThat(a.refused("volume move " + data + " b"))
                .contains("an old copy", "give up the current data")
                .doesNotContain("restart");
        a.good("volume move --replace " + data + " b");
        assertThat(b.dataOf(db)).isEqualTo("new");
    }

    /** Returns the directory of the standby's copies, which are on the manager. */
    private Path deployWithStandby() throws IOException {
        b.volumes.write(data, "b");
        a.good(a.deployment(
                stack,
                "services: {" + service("db", "data:/data", "")
                        + "}\nvolumes: {data: {x-standby: {interval: 1h, lease: false}}}"));
        awaitStandby("ready");
        return Path.of(a.path("stackctl-standby"), a.daemon.id(), data);
    }

    private void awaitStandby(String state) {
        a.await("volume inspect -f {{.Standby.State}} " + data, state);
    }

    @Test
    void thePromotionOfAnUnusedStandbyReportsSuccess() throws IOException {
        deployWithStandby();
        a.good("rm " + stack);
        assertThat(a.good("volume promote --force " + data)).contains("Promoted the standby of " + data + " on node a");
        a.good(database(""));
        assertThat(a.dataOf(db)).isEqualTo("b");
    }

    @Test
    void aDamagedStandbyIsNotReady() throws IOException {
        Files.delete(deployWithStandby().resolve("a/data/rows"));
        loseVolume();
        assertThat(a.refused("volume promote " + data)).contains("not promoted", "is damaged");
        assertThat(a.good("volume inspect -f {{.Standby.State}} " + data)).startsWith("outdated");
    }

    @Tag("cluster")
    @Test
    void aDeletedStandbyIsNoticedAndCopiedAgain() throws IOException {
        Path copies = deployWithStandby();
        a.daemon.stop();
        Files.move(copies, Path.of(a.path("deleted")));
        a.daemon.start();
        awaitStandby("outdated");
        awaitStandby("ready");
        assertThat(copies.resolve("a/data/rows")).hasContent("b");
    }

    @Test
    void aHostDirectoryIsReattachedOnlyWhereItExists() throws IOException {
        Path directory = Path.of(b.path("orders"));
        String file =
                "services: {db: {<<: *app, volumes: ['%s:/data'], labels: {io.stackctl.data-directory.db: '%<s'}}}"
                        .formatted(directory);
        a.good(a.deployment(stack, file) + " --project");
        String volume = stack + "_path.db";
        RemedyHost other = a.containers(db).isEmpty() ? a : b;
        String move = "volume move --use-existing " + volume + " " + other.daemon.id();

        Files.deleteIfExists(directory);
        assertThat(a.refused(move)).contains("has no directory " + directory);
        Files.createDirectory(directory);
        a.good(move);
        assertThat(other.containers(db)).hasSize(1);
    }

    @Test
    void aMissingVolumeIsImportedReplacedOrForgotten() throws IOException {
        deployOn("b", b, 1);
        a.good("volume export --live -o " + a.path("saved.tar") + " " + data);

        a.follow(loseVolume(), "volume import", "FILE -> " + a.path("saved.tar"));
        assertThat(b.dataOf(db)).isEqualTo("b");

        a.follow(loseVolume(), "volume forget");
        assertThat(b.dataOf(db)).isEmpty();

        loseVolume();
        b.volumes.write(data, "recreated");
        a.follow(waitReason("created again"), "volume move", "NODE -> b");
        assertThat(b.dataOf(db)).isEqualTo("recreated");

        a.volumes.write(data, "copy");
        a.follow(loseVolume(), "volume move", "NODE -> a");
        assertThat(a.dataOf(db)).isEqualTo("copy");
    }

    @Test
    void aDrainedNodeIsActivatedOrItsDataMoved() throws IOException {
        deployOn("b", b, 1);
        a.follow(a.refused("node update --availability drain --wait b"), "node update");
        a.good(database("replicas: 1"));
        assertThat(a.good("ps --no-trunc --filter desired-state=running " + stack))
                .doesNotContain("drained");

        String moved = a.follow(a.refused("node update --availability drain --wait b"), "volume move", "NODE -> a");
        assertThat(a.dataOf(db)).isEqualTo("b");
        assertThat(PrintedCommand.allIn(moved).getFirst().arguments()).containsExactly("volume", "inspect", data);
        assertThat(a.follow(moved, "volume inspect")).contains(b.volumes.directory());
        a.follow(moved, "volume rm");
        assertThat(b.volumes.find(data)).isEmpty();

        a.follow(a.good("volume move " + data + " b"), "node update");
        assertThat(b.dataOf(db)).isEqualTo("b");
    }

    @Test
    void aPausedNodeIsActivated() throws IOException {
        deployOn("b", b, 1);
        a.good("stop " + db);
        a.good("node update --availability pause b");
        a.good("start --detach " + db);

        a.follow(waitReason("which is paused"), "node update");

        assertThat(b.dataOf(db)).isEqualTo("b");
    }

    @Test
    void dataFollowsANewConstraint() throws IOException {
        deployOn("b", b, 1);
        a.unblock(database(on("a")), "volume move", "NODE -> a");
        assertThat(a.dataOf(db)).isEqualTo("b");
    }

    @Test
    void splitVolumesAreBroughtTogether() throws IOException {
        a.volumes.write(data, "a");
        b.volumes.write(stack + "_logs", "b");

        a.unblock(deployment(service("db", "data:/data, logs:/logs", "")), "volume move", "NODE -> a");

        assertThat(a.dataOf(db)).isEqualTo("a");
        assertThat(a.volumes.read(stack + "_logs")).isEqualTo("b");
    }

    private String deployApart(String labels) throws IOException {
        a.volumes.write(data, "a");
        b.volumes.write(stack + "_logs", "b");
        return a.good(deployment(service("db", "data:/data", labels), service("web", "logs:/logs", labels)));
    }

    @Test
    void colocatedServicesAreBroughtTogether() throws IOException {
        String warning = deployApart("labels: {io.stackctl.colocate: 'db,web'}");
        a.follow(warning, "volume move", "NODE -> a");
        assertThat(a.dataOf(stack + "_web")).isEqualTo("b");
    }

    @Test
    void servicesThatShareANewVolumeAreBroughtTogether() throws IOException {
        deployApart("");
        String sharing = a.deployment(stack, """
                services:
                  db: {<<: *app, volumes: [data:/data, new:/new]}
                  web: {<<: *app, volumes: [logs:/logs, new:/new]}
                volumes: {data: {}, logs: {}, new: {}}
                """);

        a.unblock(sharing, "volume move", "NODE -> a");

        assertThat(a.dataOf(stack + "_web")).isEqualTo("b");
    }

    @Test
    void oneOfTwoExistingCopiesIsChosen() throws IOException {
        a.volumes.write(data, "a");
        b.volumes.write(data, "b");
        a.unblock(database(""), "volume move", "NODE -> b");
        assertThat(b.dataOf(db)).isEqualTo("b");

        a.unblock("volume move --replace --from a " + data + " b", "volume move");
        assertThat(b.dataOf(db)).isEqualTo("a");
    }

    @Test
    void localDataIsChosenOverSharedStorage() throws IOException {
        a.volumes.ensure(data, Map.of(), Map.of("type", "nfs", "device", ":/export"));
        b.volumes.write(data, "b");
        a.unblock(database(""), "volume move", "NODE -> b");
        assertThat(b.dataOf(db)).isEqualTo("b");
    }

    @Test
    void aVolumeInUseIsMovedAndAStoppedOneIsForgottenForAnImport() throws IOException {
        deployOn("b", b, 1);
        a.follow(a.refused("volume forget " + data), "volume move", "NODE -> a");
        assertThat(a.dataOf(db)).isEqualTo("b");

        a.volumes.write(data, "newer");
        a.good("stop " + db);
        a.good("volume export -o " + a.path("newer.tar") + " " + data);
        a.unblock("volume import --replace --node b " + data + " " + a.path("newer.tar"), "volume forget");
        a.good("start " + db);
        assertThat(b.dataOf(db)).isEqualTo("newer");
    }

    @Test
    void aVolumeIsRecreatedWithNewOptions() throws IOException {
        deployOn("b", b, 1);
        String deploy = a.deployment(
                stack,
                "services: {" + service("db", "data:/data", on("b")) + "}\nvolumes: {data: {driver_opts: {size: 1g}}}");
        String warning = a.good(deploy);

        a.follow(warning, "stop");
        a.follow(warning, "service rm");
        a.follow(warning, "volume rm");

        assertThat(a.good(deploy)).doesNotContain("options that differ");
        assertThat(b.volumes.find(data).orElseThrow().options()).containsEntry("size", "1g");
    }

    @Test
    void aVolumeIsGivenUpWithoutConsentOnlyWhileItIsEmpty() throws IOException {
        a.good(database(on("b")));
        String renamed = deployment(service("db", "logs:/data", on("b")));
        assertThat(a.good(renamed.replaceFirst("deploy", "diff"))).doesNotContain("detach:", "can no longer reach");
        assertThat(a.good(renamed)).doesNotContain("can no longer reach");
        a.good("service update --mount-rm /data " + db);

        a.good(database(on("b")));
        b.volumes.write(data, "rows");
        assertThat(a.refused("service update --mount-rm /data " + db)).contains("--accept detach:" + data);
        assertThat(b.dataOf(db)).isEqualTo("rows");
    }

    @Test
    void detachedDataIsCopiedOrExported() throws IOException {
        deployOn("b", b, 1);
        String renamed = a.accept(deployment(service("db", "logs:/data", on("a"))), "detach:" + data);
        a.follow(renamed, "volume export", "-o " + a.path("pipe"));
        a.follow(renamed, "volume import", a.path("pipe"));
        assertThat(a.dataOf(db)).isEqualTo("b");

        a.volumes.write(stack + "_logs", "unmounted rows");
        a.follow(
                a.accept(deployment(service("db", "", "")), "detach:" + stack + "_logs"),
                "volume export",
                "-o  -> -o " + a.path("") + "/");
        assertThat(Path.of(a.path(stack + "_logs.tar"))).content().contains("unmounted rows");
    }

    @Test
    void theDetachedDataOfSeveralReplicasIsMountedAgainOrLocated() throws IOException {
        deployOn("b", b, 2);
        a.follow(a.accept(deployment(service("db", "", "replicas: 2")), "detach:" + data), "rollback");
        assertThat(a.dataOf(db) + b.dataOf(db)).isEqualTo("ab");

        a.follow(a.accept("service update --mount-rm /data " + db, "detach:" + data), "service rollback");
        assertThat(a.dataOf(db) + b.dataOf(db)).isEqualTo("ab");

        a.good("rm " + stack);
        assertThat(a.follow(a.accept(deployment(service("db", "", "")), "detach:" + data), "volume inspect"))
                .contains(a.volumes.directory(), b.volumes.directory());
    }

    @Test
    void failoverIsSwitchedOff() throws IOException {
        a.good("swarm update --volume-failover=true");
        String diff = database("").replaceFirst("deploy", "diff");
        a.follow(a.good(diff), "swarm update");
        assertThat(a.good(diff)).doesNotContain("empty volumes");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void theDataOfALostNodeIsAbandoned(int replicas, @TempDir Path root) throws IOException {
        try (var c = third(root, replicas)) {
            c.good("swarm leave");

            a.follow(waitReason("which is down"), "volume forget");

            a.await("services " + stack, replicas + "/" + replicas);
            if (replicas == 2) {
                assertThat(a.dataOf(db)).isEqualTo("a");
            }
        }
    }

    @Tag("cluster")
    @ParameterizedTest
    @CsvSource({"1, removed", "2, removed", "1, down"})
    void aHostThatRejoinsBringsItsData(int replicas, String formerNode, @TempDir Path root) throws IOException {
        try (var c = third(root, replicas)) {
            String former = c.daemon.id();
            c.good("swarm leave");
            waitReason("which is down");
            if (formerNode.equals("removed")) {
                a.good("node rm " + former);
            }
            c.join(a, "worker");

            a.follow(waitReason("has rejoined"), "volume move", "NODE -> " + c.daemon.id());
            assertThat(c.dataOf(db)).isEqualTo("c");

            // Unless the former node was removed, two nodes now have this hostname.
            String drain = "node update --availability drain --wait " + c.daemon.id();
            a.follow(a.refused(drain), "node update");
            a.follow(a.follow(a.refused(drain), "volume move", "NODE -> b"), "volume rm");
            assertThat(b.dataOf(db)).isEqualTo("c");
            assertThat(c.volumes.find(data)).isEmpty();
        }
    }

    @Tag("cluster")
    @Test
    void aDeployIsUnblockedByAbandoningTheReplicaOfARemovedNode(@TempDir Path root) throws IOException {
        try (var c = third(root, 2)) {
            a.good("node rm --force " + c.daemon.id());
            a.unblock(database("replicas: 2, resources: {limits: {memory: 1g}}"), "volume forget");
            assertThat(a.dataOf(db)).isEqualTo("a");
        }
    }

    @Tag("cluster")
    @Test
    void oneReplicaSwitchesToACopyOnAnotherNode(@TempDir Path root) throws IOException {
        deployOn("b", b, 2);
        try (var c = new RemedyHost(root, "c" + stack)) {
            c.join(a, "worker");
            c.volumes.write(data, "copy");

            a.follow(loseVolume(), "volume move", "NODE -> c" + stack);

            assertThat(c.dataOf(db)).isEqualTo("copy");
            assertThat(a.dataOf(db)).isEqualTo("a");
        }
    }

    /** Adds a worker that runs a replica. */
    private RemedyHost third(Path root, int replicas) throws IOException {
        var c = new RemedyHost(root, "c" + stack);
        c.join(a, "worker");
        deployOn("c", c, replicas);
        return c;
    }

    @Tag("cluster")
    @Test
    void aHostDirectoryIsForgottenToJoinAColocatedService() throws IOException {
        String file = """
        services:
          db: {<<: *app, volumes: ['%s:/data'], labels: {io.stackctl.data-directory.db: '%<s'}, deploy: {%s}}
          web: {<<: *app, volumes: ['%s:/data'], labels: {io.stackctl.data-directory.web: '%<s'}, deploy: {%s}}
        """.formatted(a.path("db"), RemedyHost.QUICK + ", %s", b.path("web"), RemedyHost.QUICK + ", %s");
        String together = "labels: {io.stackctl.colocate: 'db,web'}";
        a.good(a.deployment(stack, file.formatted(on("a"), on("b"))) + " --project");
        String warning = a.good(a.deployment(stack, file.formatted(together, together)) + " --project");
        assertThat(warning).contains("copy what " + stack + "_db needs");

        a.good("stop " + db);
        a.follow(warning, "volume forget");
        assertThat(a.good(a.deployment(stack, file.formatted(together + ", " + on("b"), together)) + " --project"))
                .doesNotContain("copy what");
        a.good("start " + stack);
        assertThat(b.containers(db)).hasSize(1);
    }
}
