package io.stackctl.cli.client.connection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grpc.netty.NettyServerBuilder;
import java.io.PushbackInputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Replaces ssh with shell scripts that, like a daemon, send the first bytes. */
class SshConnectionTest {
    /** The header of an HTTP/2 SETTINGS frame with six bytes of payload. */
    private static final String SETTINGS = "\0\0\6\4\0\0\0\0\0";

    private static final String SEND_SETTINGS = "printf '\\0\\0\\6\\4\\0\\0\\0\\0\\0'; ";

    private static List<String> shell(String script) {
        return List.of("/bin/sh", "-c", script);
    }

    private static SshConnection open(List<String> command) throws Exception {
        return SshConnection.open(command, "ssh", /* showErrors= */ false);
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
        try (var connection = open(shell(SEND_SETTINGS + "echo hello; read line; echo \"$line back\""))) {
            assertThat(talk(connection, "first\n")).isEqualTo(SETTINGS + "hello\nfirst back\n");
            assertThat(talk(connection, "second\n")).isEqualTo(SETTINGS + "hello\nsecond back\n");
        }
    }

    @Test
    void aConnectionThatHasEndedIsForgotten() throws Exception {
        try (var connection = open(shell(SEND_SETTINGS + "echo hello; read line; echo \"$line back\""))) {
            for (int round = 0; round < 5; round++) {
                assertThat(talk(connection, "again\n")).isEqualTo(SETTINGS + "hello\nagain back\n");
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
        assertThatThrownBy(() -> open(shell("exit 255")))
                .isInstanceOf(ClusterException.class)
                .hasMessageContaining("did not reach a daemon")
                .hasMessageContaining("255")
                .extracting(failure -> ((ClusterException) failure).reason())
                .isEqualTo(ClusterException.Reason.UNREACHABLE);
    }

    /** The remote shell that ssh starts fails in the same way. */
    @Test
    void aHostWhoseShellFindsNoCliIsReportedAsSuch() {
        assertThatThrownBy(() -> open(shell("no-such-stackctl dial-stdio")))
                .hasMessageContaining("stackctl was not found on the remote host")
                .hasMessageContaining("/usr/local/bin/stackctl");
    }

    @Test
    void aProgramThatIsNotThereIsReported() {
        assertThatThrownBy(() -> open(List.of("/no/such/ssh")))
                .hasMessageContaining("cannot use ssh: ")
                .hasMessageContaining("/no/such/ssh");
    }

    @Test
    void nothingIsLeftWhenItIsClosed() throws Exception {
        var connection = open(shell(SEND_SETTINGS + "echo hello; cat"));
        var socket = connection.socket().socket();
        assertThat(socket).exists();
        connection.close();
        assertThat(Files.exists(socket.resolveSibling("."))).isFalse();
    }

    @Test
    void theCommandLineEndsItsOptionsBeforeTheHost() throws Exception {
        var host = new HostAddress.Ssh("root@manager1", Optional.of(2222));
        assertThat(SshLogin.of("/no/such/ssh", host, Map.of()).command("stackctl dial-stdio"))
                .containsExactly(
                        "/no/such/ssh",
                        "-oConnectTimeout=10",
                        "-oServerAliveInterval=10",
                        "-oServerAliveCountMax=2",
                        "-T",
                        "-p",
                        "2222",
                        "--",
                        "root@manager1",
                        "stackctl dial-stdio");
    }

    @Test
    void theUsersKeepAliveSettingIsNotOverridden(@TempDir Path directory) throws Exception {
        var ssh = Files.writeString(directory.resolve("ssh"), "#!/bin/sh\necho serveraliveinterval 60\n");
        assertThat(ssh.toFile().setExecutable(true)).isTrue();
        var host = new HostAddress.Ssh("manager1", Optional.empty());
        assertThat(SshLogin.of(ssh.toString(), host, Map.of()).options()).containsExactly("-oConnectTimeout=10");
    }

    @ParameterizedTest
    @ValueSource(strings = {"echo Welcome to production", "printf '\\033[0m\\377\\0\\0'", "seq 5000"})
    void textFromAShellProfileIsSkippedOnEveryConnection(String profile) throws Exception {
        try (var connection = open(shell(profile + "; " + SEND_SETTINGS + "head -n 1"))) {
            assertThat(talk(connection, "first\n")).isEqualTo(SETTINGS + "first\n");
            assertThat(talk(connection, "again\n")).isEqualTo(SETTINGS + "again\n");
        }
    }

    @Test
    void endlessTextIsRefused() {
        assertThatThrownBy(() -> open(shell("yes")).close()).hasMessageContainingAll("64 KiB", "shell profile");
    }

    @Test
    void textInPlaceOfADaemonIsShown() {
        assertThatThrownBy(() -> open(shell("printf 'Please login as %s' ubuntu; exit 142"))
                        .close())
                .hasMessageContainingAll("did not reach a daemon", "Please login as ubuntu");
    }

    @Test
    void nothingThatARealServerSendsIsSkipped() throws Exception {
        var loopback = InetAddress.getLoopbackAddress();
        var server = NettyServerBuilder.forAddress(new InetSocketAddress(loopback, 0))
                .build()
                .start();
        try (var socket = new Socket(loopback, server.getPort())) {
            socket.setSoTimeout((int) Limits.SSH_TIMEOUT.toMillis());
            assertThat(ServerPreface.find(new PushbackInputStream(socket.getInputStream(), ServerPreface.HEADER_BYTES)))
                    .isEqualTo(new ServerPreface(ServerPreface.Outcome.FOUND, ""));
        } finally {
            server.shutdownNow();
        }
    }
}
