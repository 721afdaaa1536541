package io.stackctl.e2e;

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
 * A service under load on a cluster: from outside through the published port of some machines, and from containers by its
 * name, over TCP and UDP, on new connections and on kept ones.
 */
final class ClusterLoad implements AutoCloseable {
    private static final String STACK = "load";
    private static final String SERVICE = STACK + "_web";
    private static final int PORT = 8090;

    private final LabCluster cluster;
    private final Map<String, Load> outside = new TreeMap<>();
    private final Map<Member, Load> inside = new LinkedHashMap<>();
    private int version = 1;

    /** Deploys it, and begins to ask. {@code asked}: by their ports; {@code asking}: have a container that asks. */
    ClusterLoad(LabCluster cluster, int replicas, List<Member> asked, List<Member> asking) throws IOException {
        this(cluster, replicas, asked, asking, Load.THREADS);
    }

    /** {@code threads}: that ask by each way, of each kind. */
    ClusterLoad(LabCluster cluster, int replicas, List<Member> asked, List<Member> asking, int threads)
            throws IOException {
        this.cluster = cluster;
        var root = Files.createDirectories(
                cluster.lab().hosts().getFirst().folder().resolve("loads"));
        for (var member : asking) {
            inside.put(member, Load.in(root));
        }
        deploy("stop-first", replicas);
        for (var member : asked) {
            outside.put(
                    member.name(),
                    Load.outside(cluster.lab().fabric(), root, member.host().address(), PORT, Load.ALL));
        }
        for (var load : all().values()) {
            load.begin(threads);
        }
    }

    /** By the way that they ask. */
    private Map<String, Load> all() {
        var all = new TreeMap<String, Load>();
        outside.forEach((name, load) -> all.put("port of " + name, load));
        inside.forEach((member, load) -> all.put("name on " + member.name(), load));
        return all;
    }

    /** Another version of the service, whose tasks are replaced. */
    void update(String order, int replicas) {
        version++;
        deploy(order, replicas);
    }

    private void deploy(String order, int replicas) {
        cluster.deployed(cluster.leader(), STACK, file(order, replicas));
    }

    /** The version before, whose tasks come back in the order of the update that is taken back. */
    void rollback() {
        cluster.leader().good("service", "rollback", SERVICE);
    }

    void scale(int to) {
        cluster.leader().good("service", "scale", SERVICE + "=" + to);
        Await.until(to + " replicas", LabCluster.LIMIT, () -> running() == to);
    }

    /** How many tasks serve, when that is as many as there shall be; else none. */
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

    /** Takes all tasks from a machine, and gives it back. */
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

    /** Everybody hangs up and waits, once what is under way has ended. */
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

    /** The same for those who ask a machine, or from it. */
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

    /** So far, of the same. */
    List<Load.Counts> counts(Member member) {
        return of(member).stream().map(Load::counts).toList();
    }

    private List<Load> of(Member member) {
        return Stream.of(outside.get(member.name()), inside.get(member))
                .flatMap(Stream::ofNullable)
                .toList();
    }

    /** So far. */
    Load.Counts counts() {
        return all().values().stream().map(Load::counts).reduce(Load.Counts.NONE, Load.Counts::plus);
    }

    long answered() {
        return counts().good();
    }

    /** Ends it, and says what came of it. */
    Load.Counts end() throws IOException {
        var counts = Load.Counts.NONE;
        for (var way : all().entrySet()) {
            var ended = way.getValue().end();
            System.out.printf(
                    "%s: %d answered, %d failed, %d slow%n",
                    way.getKey(), ended.good(), ended.failed(), ended.slow().size());
            counts = counts.plus(ended);
        }
        cluster.leader().good("rm", STACK);
        return counts;
    }

    /** Nobody asks any more, also after a failure: the next test needs the machine. */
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

    /** A service of a compose file that asks the service {@code web} from that machine. */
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
