package io.stackctl.cli.client.connection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stackctl.cli.client.ClusterClient;
import io.stackctl.cli.client.DisasterRecoveryClient;
import java.io.IOException;
import java.io.InputStream;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ConnectionThreadTest {
    @Test
    void aClosedClientLeavesNoThreadThatDelaysTheEndOfTheProcess(@TempDir Path directory) throws Exception {
        var socket = directory.resolve("socket");
        try (var daemon = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
            daemon.bind(UnixDomainSocketAddress.of(socket));
            Thread.ofVirtual().start(() -> hangUpOnAll(daemon));

            Thread thread;
            try (var client = ClusterClient.connect(new HostAddress.Unix(socket))) {
                // Few calls need the thread. This client-streaming call does.
                var restore = new DisasterRecoveryClient.Restore("passphrase", "", "", "");
                assertThatThrownBy(() -> client.disasterRecovery().restore(restore, InputStream.nullInputStream()))
                        .isInstanceOf(ClusterException.class);
                thread = threadOfConnection();
            }

            assertThat(thread.join(Duration.ofSeconds(30))).isTrue();
        }
    }

    private static void hangUpOnAll(ServerSocketChannel daemon) {
        try {
            while (true) {
                daemon.accept().close();
            }
        } catch (IOException _) {
            // The test is over.
        }
    }

    /** Waits for the thread, which starts with the first call that needs it. */
    private static Thread threadOfConnection() {
        while (true) {
            var found = Thread.getAllStackTraces().keySet().stream()
                    .filter(thread -> thread.getName().startsWith(ConnectionThread.NAME))
                    .findAny();
            if (found.isPresent()) {
                return found.get();
            }
            Thread.onSpinWait();
        }
    }
}
