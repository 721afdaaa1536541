package io.stackctl.cli.client.connection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Replaces ssh with shell scripts that, like a daemon, send the first bytes. */
class SshConnectionTest {
    private static List<String> shell(String script) {
        return List.of("/bin/sh", "-c", script);
    }

    private static String talk(SshConnection connection, String words) throws Exception {
        try (var channel = SocketChannel.open(
                UnixDomainSocketAddress.of(connection.socket().socket()))) {
            Channels.newOutputStream(channel).write(words.getBytes(StandardCharsets.UTF_8));
            return new String(Channels.newInputStream(channel).readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    @Test
    void bytesGoInBothDirectionsAndEachConnectionHasAnSshOfItsOwn() throws Exception {
        try (var connection = SshConnection.open(shell("echo hello; read line; echo \"$line back\""))) {
            assertThat(talk(connection, "first\n")).isEqualTo("hello\nfirst back\n");
            assertThat(talk(connection, "second\n")).isEqualTo("hello\nsecond back\n");
        }
    }

    @Test
    void aConnectionThatHasEndedIsForgotten() throws Exception {
        try (var connection = SshConnection.open(shell("echo hello; read line; echo \"$line back\""))) {
            for (int round = 0; round < 5; round++) {
                assertThat(talk(connection, "again\n")).isEqualTo("hello\nagain back\n");
            }
            var end = System.nanoTime() + Duration.ofSeconds(30).toNanos();
            while (connection.running() > 0 && System.nanoTime() < end) {
                Thread.onSpinWait();
            }
            assertThat(connection.running()).isZero();
        }
    }

    @Test
    void anSshThatEndsSilentlyIsReportedWithItsExitCode() {
        assertThatThrownBy(() -> SshConnection.open(shell("exit 255")))
                .isInstanceOf(ClusterException.class)
                .hasMessageContaining("did not reach a daemon")
                .hasMessageContaining("255")
                .extracting(failure -> ((ClusterException) failure).reason())
                .isEqualTo(ClusterException.Reason.UNREACHABLE);
    }

    /** The remote shell that ssh starts fails in the same way. */
    @Test
    void aHostWhoseShellFindsNoCliIsReportedAsSuch() {
        assertThatThrownBy(() -> SshConnection.open(shell("no-such-stackctl dial-stdio")))
                .hasMessageContaining("stackctl was not found on the remote host")
                .hasMessageContaining("/usr/local/bin/stackctl");
    }

    @Test
    void aProgramThatIsNotThereIsReported() {
        assertThatThrownBy(() -> SshConnection.open(List.of("/no/such/ssh")))
                .hasMessageContaining("cannot use ssh: ")
                .hasMessageContaining("/no/such/ssh");
    }

    @Test
    void nothingIsLeftWhenItIsClosed() throws Exception {
        var connection = SshConnection.open(shell("echo hello; cat"));
        var socket = connection.socket().socket();
        assertThat(socket).exists();
        connection.close();
        assertThat(Files.exists(socket.resolveSibling("."))).isFalse();
    }

    @Test
    void theCommandLineEndsItsOptionsBeforeTheHost() {
        var host = new HostAddress.Ssh("root@manager1", Optional.of(2222));
        assertThat(SshConnection.command("ssh", host))
                .containsExactly(
                        "ssh",
                        "-o",
                        "ConnectTimeout=10",
                        "-T",
                        "-p",
                        "2222",
                        "--",
                        "root@manager1",
                        "stackctl",
                        "dial-stdio");
    }
}
