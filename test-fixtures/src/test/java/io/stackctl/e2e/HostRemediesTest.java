package io.stackctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cli.CliRun;
import io.stackctl.fixtures.Await;
import io.stackctl.fixtures.PrintedCommand;
import io.stackctl.fixtures.engine.TestImages;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Follows the advice that needs real hosts: about firewalls, routes, addresses, and files in containers. */
@Tag("cluster")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class HostRemediesTest {
    private LabCluster cluster;
    private Member manager;
    private Member worker;

    @BeforeAll
    void start() {
        cluster = LabCluster.found(1, 1);
        manager = cluster.member(1);
        worker = cluster.member(2);
        cluster.deployed(manager, "demo", """
                services:
                  web: {image: '%s', ports: ['8080:80'], stop_grace_period: 1ms, deploy: {mode: global, update_config: {monitor: 1ms}}}
                """.formatted(TestImages.ECHO));
    }

    @AfterAll
    void stop() {
        cluster.keepLogs("host-remedies");
        cluster.close();
    }

    /** Waits until the report recommends the command, runs it on the host, and waits until the advice is gone. */
    private static void follow(Supplier<CliRun> report, Member host, String prefix, String... completions) {
        String advice = Await.value(
                prefix + " is recommended",
                LabCluster.LIMIT,
                () -> Optional.of(report.get().all()).filter(text -> text.contains(prefix)));
        host.good(PrintedCommand.in(advice, prefix, completions));
        Await.until(
                prefix + " is no longer recommended",
                LabCluster.LIMIT,
                () -> !report.get().all().contains(prefix));
    }

    @Test
    void publishedPortsFollowTheHostsFirewall() {
        Supplier<CliRun> doctor = () -> manager.run("doctor");
        worker.host().run("""
                iptables -w -A INPUT -m state --state ESTABLISHED -j ACCEPT
                iptables -w -A INPUT -p tcp --dport 2377 -j ACCEPT
                iptables -w -P INPUT DROP
                """);
        try {
            follow(doctor, worker, "swarm update --published-ports proxy");
        } finally {
            worker.host().run("iptables -w -P INPUT ACCEPT");
        }
        follow(doctor, worker, "swarm update --published-ports nftables");
    }

    @Test
    void theRoutingMeshMakesWayForAVpn() {
        worker.host().setNetwork("""
                ip link add vpn0 type veth peer name vpn1; ip link set vpn0 up; ip link set vpn1 up
                ip route add 198.19.0.0/16 dev vpn0 table 52; ip rule add priority 5270 lookup 52
                """);
        Await.until(
                "the node reports the route",
                LabCluster.LIMIT,
                () -> manager.run("node", "ls").all().contains("--data-path-range RANGE"));

        follow(() -> manager.run("doctor"), manager, "swarm update --data-path-range", "RANGE -> 198.18.0.0/16");
    }

    @Test
    void aLostDataPathAddressIsReplaced() {
        worker.host()
                .setNetwork(
                        "ip link add data0 type veth peer name data1; ip link set data0 up; ip link set data1 up; ip address add 10.250.0.2/24 dev data0");
        worker.good("swarm", "update", "--data-path-addr", "10.250.0.2");
        worker.host().setNetwork("ip link delete data0");

        follow(
                () -> worker.run("info"),
                worker,
                "swarm update --data-path-addr",
                "ADDRESS -> " + worker.host().address());
    }

    @Test
    void filesThatADeployWouldDiscardAreCopiedOut(@TempDir Path project) throws IOException {
        Files.writeString(Files.createDirectory(project.resolve("pages")).resolve("start"), "start");
        String upload = "{type: bind, source: ./pages, target: /pages, x-bind: upload}";
        assertThat(SoakCluster.cli(manager, command("deploy --project", project, upload))
                        .all())
                .startsWith("exit code 0");
        manager.good("exec", "wiki_app.2", "sh", "-c", "echo written > /pages/own");

        String plan = SoakCluster.cli(manager, command("diff --project", project, "./pages:/pages"))
                .all();
        manager.good(PrintedCommand.in(plan, "cp", "SLOT -> 2", "DIRECTORY -> " + project.resolve("saved")));
        assertThat(project.resolve("saved/own")).hasContent("written");

        manager.good("rm", "wiki");
    }

    @Test
    void aStandaloneServiceKeepsItsAnonymousDataUntilTheVolumeIsDeleted() {
        String create = "service create --no-resolve-image --name rows --stop-grace-period 1ms --update-monitor 1s"
                + " --restart-delay 100ms --mount type=volume,target=/store " + TestImages.IDLE + " sh -c";
        String program = "printf x >> /store/starts; until rm /crash 2>/dev/null; do sleep 0.1; done; exit 1";
        String[] creation = Stream.concat(Stream.of(create.split(" ", -1)), Stream.of(program))
                .toArray(String[]::new);
        manager.good(creation);

        manager.run("exec", "rows", "touch", "/crash");
        awaitStarts(2);
        manager.good("service", "update", "--env-add", "RELEASE=2", "rows");
        awaitStarts(3);
        manager.good("service", "rollback", "rows");
        awaitStarts(4);
        manager.good("stop", "rows");
        manager.good("start", "rows");
        awaitStarts(5);
        manager.good("service", "rm", "rows");
        manager.good(creation);
        awaitStarts(6);

        manager.good("service", "rm", "rows");
        Await.until(
                "the volume is deleted",
                LabCluster.LIMIT,
                () -> manager.run("volume", "rm", "--yes", "rows.1.store").code() == 0);
        manager.good(creation);
        awaitStarts(1);
        manager.good("service", "rm", "rows");
    }

    private void awaitStarts(int count) {
        Await.until(
                "the volume records " + count + " starts",
                LabCluster.LIMIT,
                () -> manager.run("exec", "rows", "cat", "/store/starts").out().equals("x".repeat(count)));
    }

    private static String[] command(String verb, Path project, String mount) throws IOException {
        Path file = Files.writeString(project.resolve("compose.yml"), """
                services:
                  app: {image: '%s', network_mode: none, stop_grace_period: 1ms, x-drain: 0s, volumes: [%s],
                    deploy: {replicas: 2, update_config: {monitor: 1ms}}}
                """.formatted(TestImages.IDLE, mount));
        return (verb + " --resolve-image never -c " + file + " wiki").split(" ", -1);
    }

    @Test
    void theFilesOfAnUploadAreSavedWhenItsNodeCannotRunTheService(@TempDir Path project) throws IOException {
        Files.writeString(Files.createDirectory(project.resolve("pages")).resolve("start"), "start");
        String file = """
        services:
          app: {image: '%s', network_mode: none, stop_grace_period: 1ms, x-drain: 0s,
            volumes: [{type: bind, source: ./pages, target: /pages, x-bind: %s}],
            deploy: {update_config: {monitor: 1ms}, placement: {constraints: [node.role == %s]}}}
        """;
        Path compose =
                Files.writeString(project.resolve("compose.yml"), file.formatted(TestImages.IDLE, "upload", "worker"));
        String[] deploy = ("deploy --project --resolve-image never -c " + compose + " notes").split(" ", -1);
        assertThat(SoakCluster.cli(manager, deploy).all()).startsWith("exit code 0");
        manager.good("exec", "notes_app", "sh", "-c", "echo written > /pages/own");

        Files.writeString(compose, file.formatted(TestImages.IDLE, "sync", "manager"));
        String refusal = SoakCluster.cli(manager, deploy).all();
        assertThat(refusal).contains("has the data that tasks wrote");
        manager.good(PrintedCommand.in(refusal, "cp", "notes_app:/pages/own " + project.resolve("pages")));
        manager.good("service", "rm", "notes_app");
        assertThat(SoakCluster.cli(manager, deploy).all()).startsWith("exit code 0");
        assertThat(manager.good("exec", "notes_app", "cat", "/pages/own")).contains("written");
    }

    @Test
    void doctorExplainsMissingIpv6Addresses(@TempDir Path project) throws IOException {
        worker.host().setNetwork("echo 1 > /proc/sys/net/ipv6/conf/all/disable_ipv6");
        Path file = Files.writeString(project.resolve("compose.yml"), """
        services: {web: {image: '%s', deploy: {replicas: 0}}}
        networks: {default: {enable_ipv6: true}}
        """.formatted(TestImages.IDLE));
        String[] deploy = ("deploy --project --resolve-image never -c " + file + " six").split(" ", -1);
        String warning = Await.value(
                "the deploy warns",
                LabCluster.LIMIT,
                () -> Optional.of(SoakCluster.cli(manager, deploy).all())
                        .filter(text -> text.contains("no IPv6 address")));
        assertThat(manager.run(PrintedCommand.in(warning, "doctor")).all()).contains("disable_ipv6 is 1");
        manager.good("rm", "six");
        worker.host().setNetwork("echo 0 > /proc/sys/net/ipv6/conf/all/disable_ipv6");
    }
}
