package io.stackctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.ClusterSettings;
import io.stackctl.fixtures.Await;
import io.stackctl.fixtures.Commands;
import io.stackctl.fixtures.engine.TestImages;
import io.stackctl.fixtures.lab.Fabric;
import io.stackctl.fixtures.lab.Lab;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests connectivity and isolation on a manager and a worker, under various host configurations. */
@Tag("cluster")
class ClusterTrafficTest {
    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final Path PEER = Path.of("src/test/resources/rules/peer.pl").toAbsolutePath();
    private static final int PORT = 8080;
    private static final String PUBLISHED = "ports: ['8080:80']";
    private static final String IN_HOST_MODE = "ports: [{target: 80, published: 8080, mode: host}]";
    private static final String MARK = "0x4a53";

    private static LabCluster cluster;
    private static Member manager;
    private static Member worker;

    @BeforeAll
    static void found() {
        var lab = Lab.start(2);
        // Enables strict reverse path filtering, and the FORWARD policy that the engine sets on a host that was not a
        // router.
        lab.onEach(host -> host.run("echo 1 > /proc/sys/net/ipv4/conf/all/rp_filter; iptables -w -P FORWARD DROP"));
        cluster = LabCluster.found(lab, 1);
        manager = cluster.member(1);
        worker = cluster.member(2);
    }

    @AfterAll
    static void end() {
        cluster.keepLogs("traffic");
        cluster.close();
    }

    @BeforeEach
    void empty() {
        cluster.restore();
    }

    @Test
    void aTaskReachesItsOwnNetworksAloneAndPublishedPortsUnlessItIsInternal() {
        deploy(
                service("web", manager, "networks: [front]", PUBLISHED),
                service("db", manager, "networks: [back]"),
                service("vault", worker, "networks: [inner]"),
                service("all", worker, "networks: [front, back, inner]"),
                "networks: {front: {}, back: {}, inner: {internal: true}}\n");
        var all = LabTask.of(worker, "demo_all");
        var web = LabTask.of(manager, "demo_web");
        var db = LabTask.of(manager, "demo_db");
        var vault = LabTask.of(worker, "demo_vault");
        var tasks = List.of(web, db, vault);
        var places = List.of(places("web", web), places("db", db), places("vault", vault));
        var ofAll = places("all", all);
        assertThat(ofAll).hasSize(7);

        for (int i = 0; i < tasks.size(); i++) {
            var task = tasks.get(i);
            var own = places.get(i);
            assertThat(all.query(own)).as("%s", own).hasSize(3).containsOnly(task.name());
            var foreign = places.stream()
                    .filter(other -> !other.equals(own))
                    .flatMap(List::stream)
                    .toList();
            assertThat(task.query(foreign))
                    .as("%s connects to %s", own, foreign)
                    .containsOnly(LabTask.NOBODY);
            // Reachable by name and by the two addresses on the shared network.
            assertThat(task.query(ofAll))
                    .as("%s connects to %s", own, ofAll)
                    .filteredOn(all.name()::equals)
                    .hasSize(3);
        }
        for (var task : List.of(web, db, all)) {
            assertThat(task.query(everyHost(PORT))).containsExactly(web.name(), web.name());
        }
        assertThat(vault.query(everyHost(PORT))).containsOnly(LabTask.NOBODY);
    }

    @Test
    void aServicePublishesPort53WhileNamesResolve() {
        deploy(
                service(
                        "dns",
                        manager,
                        "ports: ['53:80', '53:81/udp']",
                        "volumes: ['" + LoadProgram.mount() + "']",
                        "command: [sh, -c, '" + LoadProgram.INSIDE + " serve 81 & exec echo-server']"),
                service("client", worker));
        var dns = LabTask.of(manager, "demo_dns");
        var client = LabTask.of(worker, "demo_client");
        for (var member : cluster.members()) {
            assertThat(query(member, 53)).isEqualTo(seesClient(dns));
            assertThat(outside("perl %s ask udp %s 53"
                            .formatted(PEER, member.host().address())))
                    .as("the echo of a datagram")
                    .isEqualTo("x");
        }
        assertThat(client.query(everyHost(53))).containsExactly(dns.name(), dns.name());
        assertThat(client.query("dns")).containsExactly(dns.name());
        assertThat(dns.query("client")).containsExactly(client.name());
    }

    @Test
    void aTaskOnTwoNetworksRespondsWhereReversePathsAreChecked() {
        assertThatATaskRespondsOn(networksWhoseNamesSortAgainstTheirIds("plain"));
    }

    /** The engine knows attachable networks by name, and picks the task's default route by name order. */
    @Test
    void aTaskOnTwoAttachableNetworksRespondsWhereReversePathsAreChecked() {
        assertThatATaskRespondsOn(networksWhoseNamesSortAgainstTheirIds("open", "--attachable"));
    }

    private static void assertThatATaskRespondsOn(List<String> networks) {
        try {
            deploy(
                    service(
                            "web",
                            manager,
                            PUBLISHED,
                            "networks: " + networks,
                            "sysctls: {net.ipv4.conf.all.rp_filter: 1}"),
                    "networks: {%s: {external: true}, %s: {external: true}}\n"
                            .formatted(networks.getFirst(), networks.getLast()));
            assertThatEveryHostServes(LabTask.of(manager, "demo_web"));
        } finally {
            manager.run("rm", "demo");
            networks.forEach(network -> manager.run("network", "rm", network));
        }
    }

    /** IDs are random, so this creates networks until two sort as required. */
    private static List<String> networksWhoseNamesSortAgainstTheirIds(String prefix, String... options) {
        var name = prefix + "-z";
        var id = createNetwork(name, options);
        for (char letter = 'y'; letter >= 'a'; letter--) {
            var earlier = prefix + "-" + letter;
            var next = createNetwork(earlier, options);
            if (next.compareTo(id) > 0) {
                return List.of(earlier, name);
            }
            manager.good("network", "rm", name);
            name = earlier;
            id = next;
        }
        throw new AssertionError("IDs sort in the same order as names");
    }

    private static String createNetwork(String name, String... options) {
        var line = new ArrayList<>(List.of("network", "create", name));
        line.addAll(List.of(options));
        return manager.good(line.toArray(String[]::new)).strip();
    }

    @Test
    void aPortOfAPlainContainerStaysItsOwnWhereNoTaskMayRun() {
        var docker = new DockerTool(
                Path.of(worker.host().engine().address().substring("unix://".length())),
                worker.host().directory());
        var theirs = new LabTask(worker, docker.good("run", "-d", "-p", "8080:80", TestImages.ECHO));
        try {
            deploy(service("web", manager, PUBLISHED));
            var web = LabTask.of(manager, "demo_web");
            assertThat(query(manager, PORT)).isEqualTo(seesClient(web));
            assertThat(query(worker, PORT)).isEqualTo(seesClient(theirs));
            assertThat(web.query(worker.host().address() + ":" + PORT)).containsExactly(theirs.name());
        } finally {
            docker.good("rm", "-f", theirs.container());
        }
    }

    @Test
    void aTaskSeesItsClientAfterItsEngineWasRestartedUnderIt() {
        deploy(service("web", worker, PUBLISHED));
        var engine = worker.host().engine();
        engine.kill();
        engine.start();
        engine.awaitResponse();
        worker.host().run("until iptables -w -S FORWARD | grep -m1 DOCKER | grep -q USER; do sleep 0.1; done");
        cluster.awaitWhole();
        assertThatEveryHostServes(LabTask.of(worker, "demo_web"));
    }

    @Test
    void aPortChangesFromHostModeToAllHosts() {
        deploy(service("web", manager, IN_HOST_MODE));
        assertThatTheManagerAloneServes();
        deploy(service("web", manager, PUBLISHED));
        assertThatEveryHostServes(LabTask.of(manager, "demo_web"));
    }

    @Test
    void aPortChangesFromAllHostsToHostMode() {
        deploy(service("web", manager, PUBLISHED));
        assertThatEveryHostServes(LabTask.of(manager, "demo_web"));
        deploy(service("web", manager, IN_HOST_MODE));
        assertThatTheManagerAloneServes();
    }

    private static void assertThatTheManagerAloneServes() {
        assertThat(query(manager, PORT)).isEqualTo(seesClient(LabTask.of(manager, "demo_web")));
        assertThat(query(worker, PORT)).contains("refused");
    }

    @Test
    void aHostThatFiltersBeforeItJoinsOpensNoPortUntilItsOperatorConfirms() {
        deploy(service("web", manager, "ports: ['8080:80', '8081:80']"));
        var web = LabTask.of(manager, "demo_web");
        var allowed = """
                iptables -w VERB INPUT -m state --state ESTABLISHED -j ACCEPT
                iptables -w VERB INPUT -p tcp --dport 2377 -j ACCEPT
                iptables -w VERB INPUT -p tcp --dport 8081 -j ACCEPT
                """;
        leave();
        worker.host().run(allowed.replace("VERB", "-A") + "iptables -w -P INPUT DROP");
        try {
            cluster.join(manager, worker);
            awaitPortsBy("proxy");
            Await.until(
                    "the allowed port is served",
                    LIMIT,
                    () -> query(worker, 8081).startsWith(web.name()));
            assertThat(query(worker, 8081)).startsWith(web.name()).isNotEqualTo(seesClient(web));
            assertThat(query(worker, PORT)).contains("timed out");
            assertThat(query(manager, PORT)).isEqualTo(seesClient(web));

            worker.good("swarm", "update", "--published-ports", "nftables");
            Await.until(
                    "the other port is open", LIMIT, () -> query(worker, PORT).equals(seesClient(web)));
            awaitPortsBy("nftables");
        } finally {
            worker.host().run(allowed.replace("VERB", "-D") + "iptables -w -P INPUT ACCEPT");
            worker.run("swarm", "update", "--published-ports", "nftables");
        }
    }

    private static void awaitPortsBy(String path) {
        Await.until(
                "node inspect shows " + path,
                LIMIT,
                () -> manager.run("node", "inspect", "--pretty", worker.name())
                        .out()
                        .contains("Published Ports:\tvia " + path));
    }

    @Test
    void acceptRulesThatAnotherProcessFlushedComeBack() {
        deploy(service("web", worker, PUBLISHED));
        worker.host().run("iptables -w -F INPUT; iptables -w -F DOCKER-USER");
        for (var chain : List.of("INPUT", "DOCKER-USER")) {
            Await.until(
                    "the rule is in " + chain,
                    LIMIT,
                    () -> read(worker, "iptables -w -S " + chain).contains(MARK));
        }
        assertThatEveryHostServes(LabTask.of(worker, "demo_web"));
        assertThat(read(worker, "iptables -w -S").lines())
                .filteredOn(rule -> rule.contains(MARK))
                .hasSize(2);
    }

    @Test
    void tablesRulesAndInterfacesVanishFromAHostThatLeaves() {
        deploy(service("web", worker, PUBLISHED), service("db", manager));
        var check =
                "nft list tables; iptables -w -S; ip6tables -w -S; ip rule; ip route show table all; ip -brief link; ss -Hlntu";
        var ours = List.of("stackctl-", "--mark " + MARK, "fwmark " + MARK, " nop", "vx-", "br-", ":8080 ");
        assertThat(read(worker, check)).contains(ours);
        leave();
        try {
            assertThat(read(worker, check)).doesNotContain(ours).contains("docker0", "DOCKER-USER");
            assertThat(query(worker, PORT)).contains("refused");
        } finally {
            cluster.join(manager, worker);
        }
    }

    private static void leave() {
        var node = cluster.node(manager, worker).id();
        worker.good("swarm", "leave");
        manager.good("node", "rm", "--force", node);
    }

    @Test
    void theSameTasksReachEachOtherByAnotherDataPathPort() {
        deploy(service("web", manager, PUBLISHED), service("client", worker));
        var web = LabTask.of(manager, "demo_web");
        var client = LabTask.of(worker, "demo_client");
        assertThat(client.query("web")).containsExactly(web.name());
        cluster.members()
                .forEach(member -> cluster.lab().fabric().closeUdp(member.host(), ClusterSettings.DATA_PATH_PORT));
        assertThat(client.query("web")).containsExactly(LabTask.NOBODY);

        manager.good("swarm", "update", "--data-path-port", "7789");

        Await.until(
                "the name resolves to the task",
                LIMIT,
                () -> client.query("web").contains(web.name()));
        Await.until(
                "the port routes to the task", LIMIT, () -> query(worker, PORT).equals(seesClient(web)));
        assertThat(web.query("client")).containsExactly(client.name());
    }

    /** A service with one task on the given node. {@code more} holds further attributes. */
    private static String service(String name, Member member, String... more) {
        return """
                  %s:
                    image: %s
                    deploy: {placement: {constraints: [node.hostname == %s]}, update_config: {monitor: 1s}}
                    %s
                """.formatted(name, TestImages.ECHO, member.name(), String.join("\n    ", more));
    }

    private static void deploy(String... parts) {
        var file = manager.write("demo.yml", "services:\n" + String.join("", parts));
        manager.good("deploy", "--resolve-image", "never", "--timeout", "2m", "-c", file.toString(), "demo");
    }

    /** The service's name, its virtual IPs and its task's addresses. */
    private static List<String> places(String service, LabTask task) {
        var places = new ArrayList<>(List.of(service));
        manager.good(
                        "service",
                        "inspect",
                        "--format",
                        "{{range .Endpoint.VirtualIPs}}{{.Addr}}\n{{end}}",
                        "demo_" + service)
                .strip()
                .lines()
                .forEach(address -> places.add(address.substring(0, address.indexOf('/'))));
        places.addAll(task.addresses());
        return places;
    }

    private static List<String> everyHost(int port) {
        return cluster.members().stream()
                .map(member -> member.host().address() + ":" + port)
                .toList();
    }

    private static void assertThatEveryHostServes(LabTask task) {
        for (var member : cluster.members()) {
            assertThat(query(member, PORT)).as(member.name()).isEqualTo(seesClient(task));
        }
    }

    private static String seesClient(LabTask task) {
        return task.name() + " " + Fabric.OUTSIDE;
    }

    /** The response to an external client: the container's name and the client address that it sees, or the error. */
    private static String query(Member member, int port) {
        return outside("printf 'GET /cgi-bin/client HTTP/1.0\\r\\n\\r\\n' | %s nc -w 4 %s %d | tail -n 1"
                .formatted(
                        Commands.path("busybox", "busybox-static"),
                        member.host().address(),
                        port));
    }

    private static String outside(String line) {
        return String.join("\n", cluster.lab().fabric().outside(line));
    }

    /** Runs a shell command on the host and returns its output. */
    private static String read(Member member, String line) {
        var file = member.host().directory().resolve("read.out");
        member.host().run("{ " + line + "; } > " + file);
        try {
            return Files.readString(file).strip();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
