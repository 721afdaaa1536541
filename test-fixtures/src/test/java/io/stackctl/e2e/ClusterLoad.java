package io.stackctl.e2e;

import io.stackctl.cli.CliRun;
import io.stackctl.fixtures.Await;
import io.stackctl.fixtures.engine.TestImages;
import java.io.IOException;
import java.nio.file.Files;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A service under load in a cluster: from outside through the published port of some nodes, and from containers by
 * service name, over TCP and UDP, on new and persistent connections.
 */
final class ClusterLoad implements AutoCloseable {
    private static final String STACK = "load";
    private static final String SERVICE = STACK + "_web";
    private static final int PORT = 8090;

    private final LabCluster cluster;
    private final Map<String, Load> outside = new TreeMap<>();
    private final Map<Member, Load> inside = new LinkedHashMap<>();
    private int version = 1;

    /**
     * Deploys the service and starts the load. {@code requested} nodes receive requests on their published port; {@code
     * client} nodes run a client container.
     */
    ClusterLoad(LabCluster cluster, int replicas, List<Member> requested, List<Member> client) throws IOException {
        this(cluster, replicas, requested, client, Load.THREADS);
    }

    /** {@code threads} is the number of client threads per network path and request kind. */
    ClusterLoad(LabCluster cluster, int replicas, List<Member> requested, List<Member> client, int threads)
            throws IOException {
        this.cluster = cluster;
        var root = Files.createDirectories(
                cluster.lab().hosts().getFirst().directory().resolve("loads"));
        for (var member : client) {
            inside.put(member, Load.in(root));
        }
        deploy("stop-first", replicas);
        for (var member : requested) {
            outside.put(
                    member.name(),
                    Load.outside(cluster.lab().fabric(), root, member.host().address(), PORT, Load.ALL));
        }
        for (var load : all().values()) {
            load.begin(threads);
        }
    }

    /** The clients, by network path. */
    private Map<String, Load> all() {
        var all = new TreeMap<String, Load>();
        outside.forEach((name, load) -> all.put("port of " + name, load));
        inside.forEach((member, load) -> all.put("name on " + member.name(), load));
        return all;
    }

    /** Deploys a new version of the service, which replaces its tasks. */
    void update(String order, int replicas) {
        version++;
        deploy(order, replicas);
    }

    /** Deploys a version whose process exits immediately, and which never passes its health check. Its failure pauses the update. */
    CliRun deployBroken(int replicas) {
        String broken = file("stop-first", replicas)
                .replace("update_config: {parallelism: 2,", "update_config: {failure_action: pause, parallelism: 2,")
                .replaceFirst("command: .*", "command: [sh, -c, exit 3]\n    healthcheck: {test: exit 1}");
        return cluster.deploy(cluster.leader(), STACK, broken);
    }

    private void deploy(String order, int replicas) {
        cluster.deployed(cluster.leader(), STACK, file(order, replicas));
    }

    /** Rolls back to the previous version, in the order of the update being rolled back. */
    void rollback() {
        cluster.leader().good("service", "rollback", SERVICE);
    }

    void scale(int to) {
        cluster.leader().good("service", "scale", SERVICE + "=" + to);
        Await.until(to + " replicas", LabCluster.LIMIT, () -> running() == to);
    }

    /** The number of running tasks if it equals the desired count, otherwise 0. */
    int running() {
        return cluster.leader()
                .run("service", "ls", "--format", "{{.Name}} {{.Replicas}}")
                .out()
                .lines()
                .filter(line -> line.startsWith(SERVICE + " "))
                .map(line -> line.substring(line.indexOf(' ') + 1).split("/", -1))
                .filter(replicas -> replicas[0].equals(replicas[1]))
                .mapToInt(replicas -> Integer.parseInt(replicas[0]))
                .findFirst()
                .orElse(0);
    }

    /** Drains a node and makes it active again. */
    void drain(Member member) {
        var leader = cluster.leader();
        var node = cluster.node(leader, member).id();
        leader.good("node", "update", "--availability", "drain", node);
        Await.until(
                member.name() + " is empty",
                LabCluster.LIMIT,
                () -> member.tasksRunning().isEmpty());
        leader.good("node", "update", "--availability", "active", node);
    }

    /** Makes all clients finish their current requests, disconnect and wait. */
    void pause() throws IOException {
        for (var load : all().values()) {
            load.pause();
        }
    }

    void resume() throws IOException {
        for (var load : all().values()) {
            load.resume();
        }
    }

    /** Pauses the clients that send requests to or from a node. */
    void pause(Member member) throws IOException {
        for (var load : of(member)) {
            load.pause();
        }
    }

    void resume(Member member) throws IOException {
        for (var load : of(member)) {
            load.resume();
        }
    }

    /** The counts so far of the clients that send requests to or from a node. */
    List<Load.Counts> counts(Member member) {
        return of(member).stream().map(Load::counts).toList();
    }

    private List<Load> of(Member member) {
        return Stream.of(outside.get(member.name()), inside.get(member))
                .flatMap(Stream::ofNullable)
                .toList();
    }

    /** The counts so far. */
    Load.Counts counts() {
        return all().values().stream().map(Load::counts).reduce(Load.Counts.NONE, Load.Counts::plus);
    }

    long responded() {
        return counts().good();
    }

    /** Stops the load and returns the totals. */
    Load.Counts end() throws IOException {
        var counts = Load.Counts.NONE;
        for (var path : all().entrySet()) {
            var ended = path.getValue().end();
            System.out.printf(
                    "%s: %d answered, %d failed, %d slow%n",
                    path.getKey(), ended.good(), ended.failed(), ended.slow().size());
            counts = counts.plus(ended);
        }
        cluster.leader().good("rm", STACK);
        return counts;
    }

    /** Stops the clients even after a failure, because the next test needs the CPU. */
    @Override
    public void close() throws IOException {
        for (var load : all().values()) {
            load.stop();
        }
    }

    private String file(String order, int replicas) {
        var clients = inside.entrySet().stream()
                .map(entry -> client(entry.getKey(), entry.getValue(), Load.ALL))
                .collect(Collectors.joining());
        return """
                services:
                  web:
                    image: %s
                    command: [%s, serve, "80"]
                    volumes: [%s]
                    environment: {VERSION: "%d"}
                    ports: ["%d:80", "%d:80/udp"]
                    deploy:
                      replicas: %d
                      update_config: {parallelism: 2, order: %s, monitor: 1s}
                      rollback_config: {parallelism: 2, order: %s, monitor: 1s}
                %s\
                """.formatted(
                        TestImages.BOX,
                        LoadProgram.INSIDE,
                        quoted(List.of(LoadProgram.mount())),
                        version,
                        PORT,
                        PORT,
                        replicas,
                        order,
                        order,
                        clients);
    }

    /** A compose service that sends requests to the service {@code web} from the given node. */
    static String client(Member member, Load load, List<String> kinds) {
        return """
                  client-%1$s:
                    image: %2$s
                    command: [%3$s]
                    volumes: [%4$s]
                    stop_grace_period: 1s
                    deploy: {placement: {constraints: [node.hostname == %1$s]}, update_config: {monitor: 1s}}
                """.formatted(
                        member.name(), TestImages.BOX, quoted(Load.command("web", 80, kinds)), quoted(load.mounts()));
    }

    private static String quoted(List<String> words) {
        return words.stream().map(word -> '"' + word + '"').collect(Collectors.joining(", "));
    }
}
