package io.stackctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cli.client.ClusterClient;
import io.stackctl.cli.client.call.ClusterTarget;
import io.stackctl.cli.framework.GlobalOptions;
import io.stackctl.fixtures.Await;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Three managers behind real SSH servers, and a context that names only the first. */
@Tag("cluster")
class ContextFailoverTest {
    @TempDir
    private Path root = Path.of("");

    private SshHosts hosts;
    private LocalDaemon a;
    private LocalDaemon b;
    private LocalDaemon c;

    @BeforeEach
    void createCluster() throws Exception {
        hosts = new SshHosts(root);
        a = new LocalDaemon(root, "a");
        b = new LocalDaemon(root, "b");
        c = new LocalDaemon(root, "c");
        b.init();
        a.join(b, "manager");
        c.join(b, "manager");
        hosts.start("a", a.host());
        hosts.start("b", b.host());
        hosts.start("c", c.host());
        b.awaitNodes("{{.ManagerStatus}}", "Leader", "Reachable", "Reachable");
        hosts.good("context create prod --host ssh://a");
        hosts.good("context use prod");
        hosts.good("node update --label-add stackctl.ssh=ssh://b " + b.id());
        hosts.good("node update --label-add stackctl.public-address=127.0.0.13 " + c.id());
    }

    @AfterEach
    void stop() {
        Assertions.assertAll(hosts::close, a::close, c::close, b::close);
    }

    private void assertFailsOver() {
        var run = hosts.good("node ls -q");
        assertThat(run.out()).contains(b.id(), c.id());
        assertThat(run.err()).contains(" unavailable; using ");
    }

    /** Lets the next command start with the context's own host again. */
    private void expireFallback() {
        hosts.shell("sed -i 's/^FALLBACK_UNTIL=.*/FALLBACK_UNTIL=1/' config/contexts/*.managers");
    }

    @Test
    @Tag("e2e")
    void theContextStaysWithItsCluster() {
        var first = a.id();
        hosts.good("node demote " + first);
        Await.until(
                "a is a worker",
                LocalDaemon.LIMIT,
                () -> a.query("node", "ls").err().contains("not a swarm manager"));
        assertFailsOver();
        assertThat(hosts.good("node inspect -f {{.ID}} self").out()).isEqualTo(first + "\n");
        assertThat(hosts.good("info -f {{.Swarm.NodeID}}").out()).isEqualTo(first + "\n");

        hosts.good("ls");
        assertThat(hosts.good("ls").err()).contains("ssh://a was recently unavailable");
        hosts.good("node update --label-add stackctl.ssh=ssh://c " + c.id());
        assertThat(hosts.good("ls").err()).contains("ssh://a is unavailable");

        a.stop();
        expireFallback();
        assertThat(hosts.run("swarm leave --force").all()).contains("exit code 1", "ssh://a did not reach a daemon");
        hosts.good("context update prod --description main");
        assertFailsOver();

        a.start();
        a.good("swarm", "leave", "--force");
        a.init();
        expireFallback();
        assertFailsOver();

        // Another agent means new logins, for which the keys of b and c are now unknown.
        hosts.shell("sed -i '2,$d' known_hosts");
        hosts.environment().put("SSH_AUTH_SOCK", root + "/agent");
        var refused = hosts.run("node ls");
        assertThat(refused.all())
                .contains("exit code 1", "ssh://a now belongs to cluster", "Host key verification failed");
        hosts.good("context update prod --host ssh://a");
        assertThat(hosts.good("node ls -q").out()).isEqualTo(a.id() + "\n");
    }

    @Test
    void aRunningCommandAndLaterOnesLeaveASilentHost() throws Exception {
        Await.until("the context's own host is used while it responds", LocalDaemon.LIMIT, () -> {
            expireFallback();
            return !hosts.good("node ls -q").err().contains("unavailable");
        });
        var target = new ClusterTarget(
                GlobalOptions.parseHosts("ssh://a,ssh://b"),
                Optional.empty(),
                ClusterTarget.Failover.IF_NOT_READY,
                hosts.environment(),
                _ -> {});
        try (var client = ClusterClient.connectTo(target)) {
            hosts.freeze("a");
            assertFailsOver();
            assertThat(client.nodes().nodes()).hasSize(3);
        }
        b.good("node", "update", "--label-rm", "stackctl.ssh", b.id());
        assertFailsOver();
        assertThat(hosts.good("context inspect --pretty").out())
                .contains("root@127.0.0.13")
                .doesNotContain("ssh://b");
        assertThat(hosts.good("ls").err()).contains("using ssh://root@127.0.0.13");
    }

    @Test
    void aManagerWhosePortDropsPacketsIsSkipped() {
        Assumptions.assumeTrue(System.getenv("STACKCTL_TEST_ISOLATED") != null, "requires a network namespace");
        hosts.good(
                "context create direct --host tcp://" + a.address() + " --role admin --certificate-from " + a.host());
        hosts.good("--context direct ls");
        assertThat(hosts.good("context inspect --pretty direct").out())
                .contains("tcp://127.0.0.12:", "tcp://127.0.0.13:");
        if (a.good("node", "inspect", "-f", "{{.ManagerStatus.Leader}}", "self").equals("true")) {
            // A leader would keep its quorum through the connections that it opens.
            a.stop();
            b.good("ls");
            a.start();
        }
        var rule = " INPUT -i lo -p tcp -j DROP --dport " + a.address().split(":", -1)[1];
        hosts.shell("iptables -I" + rule);
        try {
            Await.until(
                    "the isolated manager is skipped",
                    LocalDaemon.LIMIT,
                    () -> hosts.good("ls").err().contains("using ssh://"));
            hosts.good("context use direct");
            assertFailsOver();
            hosts.environment().put("STACKCTL_HOST", "tcp://" + a.address() + ",tcp://" + c.address());
            hosts.environment().put("STACKCTL_CERTIFICATE", root + "/config/contexts/direct.pem");
            assertFailsOver();
        } finally {
            hosts.shell("iptables -D" + rule);
        }
    }
}
