package io.stackctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cli.CliRun;
import io.stackctl.cli.client.ClusterClient;
import io.stackctl.cli.client.call.ClusterTarget;
import io.stackctl.cli.client.connection.DockerSsh;
import io.stackctl.cli.framework.GlobalOptions;
import io.stackctl.cli.image.LocalEngine;
import io.stackctl.fixtures.Await;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Counts the logins and sessions that commands cause on a real sshd. */
@Tag("e2e")
class SshSharingTest {
    @TempDir
    private static Path root = Path.of("");

    private static LocalDaemon daemon;

    @TempDir
    private Path home = Path.of("");

    private SshHosts hosts;

    @BeforeAll
    static void startDaemon() {
        daemon = new LocalDaemon(root, "a");
        daemon.init();
    }

    @AfterAll
    static void stopDaemon() {
        daemon.close();
    }

    @BeforeEach
    void createUser() throws IOException {
        hosts = new SshHosts(home);
    }

    @AfterEach
    void stopServers() {
        hosts.close();
    }

    private void list(String login) {
        assertThat(hosts.good("-H ssh://" + login + " node ls -q").out()).isEqualTo(daemon.id() + "\n");
    }

    @Test
    void aStreamWaitsForARestartingDaemonOnTheSameLogin() throws Exception {
        hosts.start("a", daemon.host());
        var target = new ClusterTarget(
                GlobalOptions.parseHosts("ssh://a"),
                Optional.empty(),
                ClusterTarget.Failover.IF_NOT_READY,
                hosts.environment(),
                _ -> {});
        try (var client = ClusterClient.connectTo(target)) {
            daemon.stop();
            var lock = new FutureTask<>(() -> client.lock(List.of("shop"), "tester", "deploy", Duration.ZERO, _ -> {}));
            Thread.ofPlatform().daemon().start(lock);
            try {
                Await.until("a reconnection has failed", () -> hosts.logged("a", "Starting session") > 3);
            } finally {
                daemon.start();
            }
            lock.get().close();
        }
        assertThat(hosts.logins("a")).isOne();
    }

    @Test
    void commandsShareOneLoginUntilItIsDead() throws Exception {
        hosts.start("a", daemon.host());
        IntStream.range(0, 4).parallel().forEach(_ -> list("a"));
        long sessions = hosts.logged("a", "Starting session");
        list("a");
        assertThat(hosts.logged("a", "Starting session")).isPositive().isEqualTo(sessions);
        assertThat(hosts.logins("a")).isOne();
        assertThat(hosts.shell("stat -c %a stackctl-ssh")).isEqualTo("700\n");

        hosts.freezeConnections("a");
        list("a");
        list("a");
        assertThat(hosts.logins("a")).isEqualTo(2);
    }

    @Test
    void aPipelineEndsWhileTheConnectionThroughAJumpHostPersists() throws Exception {
        hosts.start("jump", daemon.host());
        hosts.start("a", daemon.host());
        hosts.configure("ProxyJump jump");
        assertThat(hosts.shell("unset SSH_AUTH_SOCK; stackctl -H ssh://a node ls -q 2>&1 | cat"))
                .contains(daemon.id());
        list("a");
        assertThat(hosts.logins("jump")).isOne();
    }

    @Test
    void withoutForwardingTheRelayUsesTheSharedLogin() throws Exception {
        hosts.start("a", daemon.host(), "DisableForwarding yes");
        list("a");
        list("a");
        assertThat(hosts.logins("a")).isOne();

        hosts.environment().put("STACKCTL_SSH_SHARING", "off");
        list("a");
        assertThat(hosts.logins("a")).isEqualTo(2);
    }

    @Test
    void theRelayEndsSilentlyWhenItsCallerDisconnects() {
        assertThat(daemon.query("dial-stdio"))
                .extracting(CliRun::code, CliRun::err)
                .containsExactly(0, "");
    }

    @Test
    void theUsersMasterIsUsedUnlessItLacksANewGroup() throws Exception {
        hosts.start("a", daemon.host());
        hosts.configure("ControlMaster auto", "ControlPath " + home + "/master-%r", "ControlPersist 5m");
        hosts.shell("ssh a true");
        list("a");
        assertThat(hosts.logins("a")).isOne();

        hosts.shell("""
                ssh nobody@a true
                echo docker:x:4242:nobody >> group
                cd %s/a/run
                chmod 755 .; chgrp 4242 stackctl.sock; chmod 660 stackctl.sock
                """.formatted(root));
        list("nobody@a");
        hosts.good("-H ssh://nobody@a config create settings " + home.resolve("group"));
        assertThat(hosts.logins("a")).isEqualTo(3);
        hosts.shell("ssh -O check nobody@a");
        assertThat(daemon.good("events", "--since", "1h")).contains("unix:nobody@");
    }

    @Test
    void dockerSharesTheLoginOfItsHostOnly() throws Exception {
        // The stand-in for an engine ends each connection.
        hosts.start("a", daemon.host(), "ForceCommand case $SSH_ORIGINAL_COMMAND in sh*) sh -s ;; esac");
        hosts.start("b", daemon.host());
        list("a");
        long sessions = hosts.logged("a", "Starting session");
        hosts.environment().put("DOCKER_HOST", "ssh://root@a");
        assertThat(new LocalEngine(hosts.environment()).isReachable()).isFalse();
        assertThat(hosts.logged("a", "Starting session")).isGreaterThan(sessions);
        assertThat(hosts.logins("a")).isOne();

        hosts.environment().putAll(DockerSsh.environment(hosts.environment()));
        hosts.shell("ssh b true");
        assertThat(hosts.logins("b")).isOne();
    }
}
