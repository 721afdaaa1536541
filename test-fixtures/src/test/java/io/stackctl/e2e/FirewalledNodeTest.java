package io.stackctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.fixtures.Await;
import io.stackctl.fixtures.Commands;
import io.stackctl.fixtures.engine.TestImages;
import io.stackctl.fixtures.lab.Lab;
import io.stackctl.fixtures.lab.PackageLayer;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A node behind a real firewall reports blocked ports, and serves the allowed ones while its daemon restarts. */
@Tag("cluster")
@SuppressWarnings("NullAway.Init") // Each test starts its own kind of cluster.
class FirewalledNodeTest {
    private static final String STACK = """
            services:
              web: {image: '%s', ports: ['8080:80', '8081:80'], stop_grace_period: 1ms, deploy: {mode: global, update_config: {monitor: 1ms}}}
            """.formatted(TestImages.ECHO);

    private LabCluster cluster;
    private Member node;

    @AfterEach
    void stop() {
        cluster.keepLogs("firewalled-node");
        cluster.close();
    }

    private void run(PackageLayer packages, String lines) throws IOException {
        node.host()
                .run(packages.within(
                        Files.createDirectories(node.host().directory().resolve(packages.name())), lines));
    }

    private void useProxyMode() {
        node.good("swarm", "update", "--published-ports", "proxy");
        Await.until(
                "the node reports its mode",
                LabCluster.LIMIT,
                () -> cluster.member(1)
                        .run("node", "inspect", "--pretty", node.name())
                        .out()
                        .contains("via proxy"));
    }

    private String request(int port, int seconds) {
        return "timeout %d %s wget -Y off -qO- http://%s:%d/ 2>/dev/null || echo %s"
                .formatted(
                        seconds,
                        Commands.path("busybox", "busybox-static"),
                        node.host().address(),
                        port,
                        LabTask.NOBODY);
    }

    private List<String> tasks() {
        return cluster.members().stream()
                .map(member -> LabTask.of(member, "demo_web").name())
                .toList();
    }

    private void assertOnlyTheAllowedPortResponds() {
        var fabric = cluster.lab().fabric();
        assertThat(fabric.outside("for n in 1 2 3 4 5 6; do " + request(8080, 20) + "; done"))
                .hasSameElementsAs(tasks());
        assertThat(fabric.outside(request(8081, 1))).containsExactly(LabTask.NOBODY);
    }

    /** Stops the daemon under {@code --keep-dns} and under load, and starts the current version. */
    private void restartUnderLoad() throws IOException {
        var directory = node.host().directory();
        var load = cluster.lab()
                .fabric()
                .startOutside("cd '%s'; until [ -e finished ]; do %s; sleep 0.02; done > responses"
                        .formatted(directory, request(8080, 20)));
        var standby = node.host()
                .start(
                        List.of(
                                Member.STACKCTL.resolveSibling("stackd").toString(),
                                "--data-dir",
                                directory.resolve("data").toString(),
                                "--docker-host",
                                node.host().engine().address(),
                                "--keep-dns",
                                "sh",
                                "-c",
                                "cd '%s'; touch serving; until [ -e stopped ]; do sleep 0.1; done"
                                        .formatted(directory)),
                        Map.of(),
                        directory.resolve("standby.log"));
        Await.until("the standby serves", LabCluster.LIMIT, () -> Files.exists(directory.resolve("serving")));
        node.daemon().stop();
        node.write("stopped", "");
        assertThat(directory.resolve("standby.log")).content().doesNotContain("WARN ", "not serving");
        assertOnlyTheAllowedPortResponds();
        assertThat(LabTask.of(node, "demo_web").query("web")).hasSize(1).isSubsetOf(tasks());
        var proxied =
                node.host().start(List.of("/bin/sh", "-c", request(8080, 100)), Map.of(), directory.resolve("proxied"));

        node.upgrade();
        Await.until("the standby has ended", LabCluster.LIMIT, () -> !standby.alive());
        node.write("finished", "");
        Await.until("the clients have ended", LabCluster.LIMIT, () -> !load.isAlive() && !proxied.alive());
        assertThat(Files.readAllLines(directory.resolve("responses"))).hasSameElementsAs(tasks());
        assertThat(Files.readString(directory.resolve("proxied")).strip()).isIn(tasks());
        node.host().run("! nft list tables | grep stackctl_");
    }

    @Test
    @Tag("e2e")
    void ufwsBlockedPortsAreNamedAndARestartLosesNoRequest() throws IOException {
        var ufw = PackageLayer.with("ufw");
        cluster = LabCluster.found(Lab.withIptablesBackend(2), 1);
        var manager = cluster.member(1);
        node = cluster.member(2);
        run(ufw, "ufw allow 2377/tcp\nufw --force enable");
        useProxyMode();

        var warning = "service demo_web: the firewall on " + node.name()
                + " blocks published port 8080/tcp; to open it, run on that node: ufw allow 8080/tcp";
        var file = manager.write("plan.yml", STACK).toString();
        Await.until(
                "the plan warns",
                LabCluster.LIMIT,
                () -> manager.run("diff", "--resolve-image", "never", "-c", file, "demo")
                        .all()
                        .contains(warning));
        assertThat(cluster.deploy(manager, "demo", STACK).all())
                .startsWith("exit code 0")
                .contains(warning);
        run(ufw, "ufw allow 8080/tcp");
        assertThat(manager.run("doctor").all())
                .contains("ufw allow 8081/tcp")
                .doesNotContain("8080/tcp", "blocking rules found");

        restartUnderLoad();
        node.daemon().kill();
        assertOnlyTheAllowedPortResponds();
    }

    @Test
    void anUpgradeInProxyModeLosesNoRequest() throws IOException {
        var ufw = PackageLayer.with("ufw");
        cluster = LabCluster.found(Lab.start(1), 1, FormerBuild.of(FormerBuild.PREVIOUS));
        node = cluster.member(1);
        run(ufw, "ufw allow 8080/tcp\nufw --force enable");
        useProxyMode();
        cluster.deployed(node, "demo", STACK);
        restartUnderLoad();
    }

    @Test
    void firewalldsBlockedPortsAreNamedAndAnOpenPortNeedsNoDaemon() throws IOException {
        var firewalld = PackageLayer.with("firewalld", "dbus");
        cluster = LabCluster.found(1, 0);
        node = cluster.member(1);
        run(firewalld, """
                mkdir -p /run/dbus
                dbus-daemon --system --fork </dev/null >/dev/null 2>&1
                firewalld --nofork </dev/null >/dev/null 2>&1 &
                timeout 60 sh -c 'until firewall-cmd --state; do sleep 0.2; done'
                """);
        node.host().engine().kill();
        node.host().engine().start();
        node.host().engine().awaitResponse();
        useProxyMode();
        cluster.deployed(node, "demo", STACK);

        var command = "firewall-cmd --permanent --add-port=8080/tcp && firewall-cmd --reload";
        assertThat(node.run("doctor").all()).contains(command);
        run(firewalld, command);
        assertThat(node.run("doctor").all()).contains("8081/tcp").doesNotContain("8080/tcp");
        node.host().run("""
                timeout 40 sh -c 'until iptables -w -S DOCKER-USER | grep -q connmark && nft list chains | grep -q port-8080; do sleep 0.2; done' ||
                  { iptables -w -S; exit 1; }
                """);
        node.daemon().kill();
        assertOnlyTheAllowedPortResponds();
    }
}
