package io.stackctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.fixtures.Await;
import io.stackctl.fixtures.Commands;
import io.stackctl.fixtures.engine.TestImages;
import io.stackctl.fixtures.lab.HostProcess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests services that are spread over the nodes of a cluster. */
@Tag("cluster")
@Tag(SharedLab.TAG)
class ClusterServicesTest {
    @RegisterExtension
    private static final SharedLab LAB = new SharedLab();

    private LabCluster cluster;
    private Member manager;
    private Optional<HostProcess> client = Optional.empty();

    @AfterEach
    void stopClient() {
        client.filter(HostProcess::alive).ifPresent(HostProcess::kill);
    }

    @BeforeEach
    void take() {
        cluster = LAB.cluster();
        manager = cluster.leader();
    }

    /**
     * One replica per node, updated two at a time. A connection to a node's port is either served completely or
     * refused.
     */
    @Test
    void anUpdateAndItsRollbackGoOverTheHostsAndNoClientGetsHalfAResponse() {
        cluster.deployed(manager, "demo", web(TestImages.ECHO));
        var before = cluster.containers();
        var output = client(cluster.members());
        Await.until("every node responds", LabCluster.LIMIT, () -> responding(output, "1") == 5);

        cluster.deployed(manager, "demo", web(TestImages.ECHO_2));
        Await.until("every node responds with the new version", LabCluster.LIMIT, () -> responding(output, "2") == 5);
        cluster.awaitTruth(manager);
        assertThat(cluster.containers().values())
                .allSatisfy(tasks -> assertThat(tasks).hasSize(1));
        before.forEach((host, tasks) ->
                assertThat(cluster.containers().get(host)).as(host).doesNotContainAnyElementsOf(tasks));

        manager.good("rollback", "demo");
        Await.until("every node responds with the old version", LabCluster.LIMIT, () -> responding(output, "1") == 5);
        cluster.awaitTruth(manager);
        assertThat(lines(output))
                .allMatch(line -> line.endsWith(" 1") || line.endsWith(" 2") || line.endsWith("Connection refused"));
    }

    private static String web(String image) {
        return """
                services:
                  web:
                    image: %s
                    ports: ["8080:80"]
                    deploy:
                      replicas: 5
                      placement: {max_replicas_per_node: 1}
                      update_config: {parallelism: 2, monitor: 1s}
                      rollback_config: {parallelism: 2, monitor: 1s}
                """.formatted(image);
    }

    /**
     * Starts a client on the first node that runs until that host is powered off. Returns the file that records the
     * responses.
     */
    private Path client(List<Member> requested) {
        var output = cluster.member(1).host().directory().resolve("client-" + System.nanoTime() + ".log");
        var hosts = requested.stream().map(member -> member.host().address()).collect(Collectors.joining(" "));
        // Queries the nodes in turn, like an external load balancer, and logs each node's response.
        var script = """
                while sleep 0.05; do
                  for host in %2$s; do
                    echo "$host $(%1$s timeout 5 %1$s wget -q -O - http://$host:8080/version 2>&1)"
                  done
                done
                """.formatted(Commands.path("busybox", "busybox-static"), hosts);
        client = Optional.of(cluster.member(1).host().start(List.of("/bin/sh", "-c", script), Map.of(), output));
        return output;
    }

    /** The number of nodes whose latest response is the given one. */
    private static long responding(Path output, String response) {
        var last = new TreeMap<String, String>();
        lines(output).forEach(line -> last.put(line.split(" ", 2)[0], line.split(" ", 2)[1]));
        return last.values().stream().filter(response::equals).count();
    }

    /** Omits a last line that is still being written. */
    private static List<String> lines(Path file) {
        try {
            var text = Files.readString(file);
            return text.substring(0, text.lastIndexOf('\n') + 1).lines().toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void everyHostServesAPublishedPortWhereverItsTaskIs() {
        cluster.deployed(manager, "demo", pinned("host5"));
        var output = client(cluster.workers());
        Await.until("both workers respond", LabCluster.LIMIT, () -> last(output).equals(List.of("1", "1")));
        cluster.deployed(manager, "demo", pinned("host1"));
        Await.until(
                "both workers still respond",
                LabCluster.LIMIT,
                () -> last(output).equals(List.of("1", "1")));
        manager.good("rm", "demo");
        Await.until(
                "both workers refuse connections",
                LabCluster.LIMIT,
                () -> last(output).equals(List.of("refused", "refused")));
    }

    /** The task runs on another node, and both workers receive requests continuously. */
    @Test
    void aHostThatIsRemovedFromTheClusterServesNoPublishedPort() {
        cluster.deployed(manager, "demo", pinned("host1"));
        var output = client(cluster.workers());
        Await.until("both workers respond", LabCluster.LIMIT, () -> last(output).equals(List.of("1", "1")));
        var removed = cluster.member(5);

        manager.good("node", "rm", "--force", cluster.node(manager, removed).id());

        Await.until(
                "only the remaining worker responds",
                LabCluster.LIMIT,
                () -> last(output).equals(List.of("1", "refused")));
        // The port closes before the daemon has finished leaving.
        Await.until(
                "the removed worker has left",
                LabCluster.LIMIT,
                () -> removed.run("info").out().contains("Swarm: inactive"));
        cluster.join(manager, removed);
        Await.until(
                "the removed worker responds again as a new node",
                LabCluster.LIMIT,
                () -> last(output).equals(List.of("1", "1")));
    }

    private static String pinned(String host) {
        return """
                services:
                  web:
                    image: %s
                    ports: ["8080:80"]
                    deploy: {placement: {constraints: [node.hostname == %s]}}
                """.formatted(TestImages.ECHO, host);
    }

    /** The last word of each node's latest response, ordered by address. */
    private static List<String> last(Path output) {
        var last = new TreeMap<String, String>();
        lines(output).forEach(line -> last.put(line.split(" ", 2)[0], line.substring(line.lastIndexOf(' ') + 1)));
        return List.copyOf(last.values());
    }

    @Test
    void aGlobalServiceRunsOnceOnEachHostThatTakesTasks() {
        cluster.deployed(manager, "demo", """
                services:
                  agent:
                    image: %s
                    stop_grace_period: 1s
                    deploy: {mode: global}
                """.formatted(TestImages.IDLE));
        var whole = cluster.containers();
        assertThat(whole.values()).allSatisfy(tasks -> assertThat(tasks).hasSize(1));

        manager.good("node", "update", "--availability", "drain", "--wait", "--timeout", "1m", "host4");
        cluster.member(5).host().powerOff();
        Await.until(
                "host5 is down",
                LabCluster.LIMIT,
                () -> !cluster.node(manager, cluster.member(5)).ready());
        assertThat(cluster.member(4).tasksRunning()).isEmpty();
        assertThat(cluster.runningByHost(manager, "demo").keySet()).containsExactly("host1", "host2", "host3");

        manager.good("node", "update", "--availability", "active", "host4");
        cluster.member(5).powerOn();
        cluster.member(5).awaitDaemon();
        Await.until(
                "every node runs one task again",
                LabCluster.LIMIT,
                () -> cluster.containers().values().stream().allMatch(tasks -> tasks.size() == 1));
        cluster.awaitRunning(manager, "demo", 5);
        cluster.awaitTruth(manager);
        var now = cluster.containers();
        cluster.managers().forEach(member -> assertThat(now.get(member.name())).isEqualTo(whole.get(member.name())));
    }

    /**
     * The first zone has one node and the second has four. Spreading by node alone would give the first zone about a
     * fifth of the tasks.
     */
    @Test
    void tasksAreSpreadOverTheZonesBeforeTheyAreSpreadOverTheHosts() {
        cluster.members()
                .forEach(member ->
                        label(member, "--label-add", "zone=" + (member.host().number() == 1 ? "a" : "b")));
        cluster.deployed(manager, "demo", """
                services:
                  web:
                    image: %s
                    stop_grace_period: 1s
                    deploy:
                      replicas: 8
                      placement: {preferences: [{spread: node.labels.zone}]}
                """.formatted(TestImages.IDLE));
        assertThat(cluster.containers().values()).extracting(Set::size).containsExactly(4, 1, 1, 1, 1);
        cluster.members().forEach(member -> label(member, "--label-rm", "zone"));
    }

    private void label(Member member, String flag, String label) {
        manager.good(
                "node", "update", flag, label, cluster.node(manager, member).id());
    }

    /** Every line arrives once and in order while a worker, the queried manager and the leader restart. */
    @Test
    void aClientThatFollowsALogMissesNothingWhileDaemonsRestart() {
        cluster.deployed(manager, "demo", """
                services:
                  count:
                    image: %s
                    command: ["/bin/sh", "-c", "i=0; while :; do i=$$((i+1)); echo said $$i; sleep 0.5; done"]
                    stop_grace_period: 1s
                    deploy: {replicas: 5, placement: {max_replicas_per_node: 1}}
                """.formatted(TestImages.BOX));
        var requested = cluster.managersBut(manager).getFirst();
        var output = requested.host().directory().resolve("followed.log");
        var following = requested.follow(output, "service", "logs", "-f", "demo_count");
        try {
            awaitMore(output);
            for (var member : List.of(cluster.member(5), requested, manager)) {
                member.restartDaemon();
                member.awaitDaemon();
                awaitMore(output);
            }
            assertThat(following.isAlive()).as("%s", lines(output)).isTrue();
        } finally {
            following.destroy();
        }
        counted(output)
                .forEach((task, numbers) -> assertThat(numbers)
                        .as(task)
                        .isEqualTo(
                                IntStream.rangeClosed(1, numbers.size()).boxed().toList()));
    }

    /** Waits until each task has logged a few more lines. */
    private static void awaitMore(Path output) {
        var before = counted(output);
        Await.until("more lines of each task", LabCluster.LIMIT, () -> {
            var now = counted(output);
            return now.size() == 5
                    && now.entrySet().stream()
                            .allMatch(task -> task.getValue().size()
                                    > 3
                                            + before.getOrDefault(task.getKey(), List.of())
                                                    .size());
        });
    }

    private static Map<String, List<Integer>> counted(Path output) {
        var line = Pattern.compile("(\\S+) +\\| said (\\d+)");
        var byTask = new TreeMap<String, List<Integer>>();
        lines(output).stream()
                .map(line::matcher)
                .filter(Matcher::matches)
                .forEach(match -> byTask.computeIfAbsent(match.group(1), _ -> new ArrayList<>())
                        .add(Integer.parseInt(match.group(2))));
        return byTask;
    }
}
