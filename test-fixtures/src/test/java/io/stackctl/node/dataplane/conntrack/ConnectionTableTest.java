package io.stackctl.node.dataplane.conntrack;

import static java.net.InetAddress.ofLiteral;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.stackctl.fixtures.Commands;
import io.stackctl.fixtures.lab.Namespaces;
import io.stackctl.fixtures.lab.NetworkThread;
import io.stackctl.node.dataplane.tunnel.HostProgram;
import io.stackctl.node.io.NetlinkMessages;
import java.io.IOException;
import java.net.Inet4Address;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests against the kernel's connection tracking table, which the {@code conntrack} program fills and lists. Each
 * connection is identified by its client port.
 */
@Tag("e2e")
class ConnectionTableTest {
    private static final String ASKED = "192.0.2.1";
    private static final String GONE = "10.5.0.2";
    private static final String OTHER = "10.5.0.3";
    private static final Pattern CLIENT_PORT = Pattern.compile("(?m)^.*? sport=(\\d+) ");

    private Namespaces host;
    private HostProgram conntrack;

    @BeforeEach
    void open(@TempDir Path directory) {
        host = Namespaces.open(List.of(), "true", directory.resolve("log"));
        var words = new ArrayList<>(host.entrance());
        words.add(Commands.path("conntrack", "conntrack"));
        conntrack = HostProgram.of(words);
    }

    @AfterEach
    void close() {
        host.close();
    }

    private static String connection(String protocol, int from, String requested, int port, String responding) {
        var client = requested.contains(":") ? "fd00::9" : "192.0.2.9";
        return "-I -t 600 -p %s -s %s --sport %d -d %s --dport %d -r %s --reply-port-src 80 -q %s --reply-port-dst %d%s"
                .formatted(
                        protocol,
                        client,
                        from,
                        requested,
                        port,
                        responding,
                        client,
                        from,
                        protocol.equals("tcp") ? " --state ESTABLISHED" : "");
    }

    private static String stream(int from, String responding) {
        return connection("tcp", from, ASKED, 8080, responding);
    }

    private void remember(String... connections) throws IOException {
        for (var connection : connections) {
            var _ = conntrack.run("", connection.split(" "));
        }
    }

    private void rememberMany(Stream<String> connections) throws IOException {
        var _ = conntrack.run(connections.collect(Collectors.joining("\n", "", "\n")), "-R", "-");
    }

    private List<Integer> remembered() throws IOException {
        return CLIENT_PORT
                .matcher(conntrack.list("-L", "-f", "ipv4") + conntrack.list("-L", "-f", "ipv6"))
                .results()
                .map(port -> Integer.valueOf(port.group(1)))
                .sorted()
                .toList();
    }

    private void forget(ConnectionSelector... all) {
        NetworkThread.run(host.network(), () -> {
            try (var table = new ConnectionTable()) {
                table.delete(List.of(all));
            }
        });
    }

    @Test
    void connectionsServedByAnAddressAreForgottenWhicheverNodePassedItOn() throws IOException {
        remember(
                stream(1, GONE),
                stream(2, GONE) + " --orig-zone 7",
                stream(3, GONE) + " --zone 8",
                connection("udp", 4, ASKED, 53, GONE),
                stream(2, OTHER),
                connection("udp", 5, ASKED, 53, OTHER));

        forget(ConnectionSelector.servedBy(ofLiteral(GONE)));

        assertThat(remembered()).containsExactly(2, 5);
        assertThat(conntrack.list("-L")).doesNotContain(GONE);
    }

    @Test
    void datagramsAreForgottenByTheirOriginalDestination() throws IOException {
        remember(
                connection("udp", 1, ASKED, 8080, GONE) + " --orig-zone 7",
                connection("udp", 2, ASKED, 8081, GONE),
                connection("udp", 3, "10.5.0.100", 80, GONE),
                connection("udp", 4, ASKED, 8080, OTHER),
                connection("udp", 5, "10.5.0.100", 80, OTHER),
                stream(6, GONE));
        var ofGone = ConnectionSelector.udpServedBy(ofLiteral(GONE));

        forget(ofGone.sentToPort(8080));
        assertThat(remembered()).containsExactly(2, 3, 4, 5, 6);

        forget(ofGone.sentTo(ofLiteral("10.5.0.100")), ConnectionSelector.servedBy(ofLiteral(OTHER)));
        assertThat(remembered()).containsExactly(2, 6);
    }

    @Test
    void bothKindsOfAddressesAreForgottenByOneCall() throws IOException {
        remember(
                stream(1, GONE),
                connection("tcp", 2, "fd00::1", 8080, "fd01::2"),
                connection("udp", 3, "fd00::1", 8080, "fd01::2"),
                connection("udp", 4, "fd00::1", 8080, "fd01::3"));

        forget(ConnectionSelector.servedBy(ofLiteral(GONE)), ConnectionSelector.udpServedBy(ofLiteral("fd01::2")));

        assertThat(remembered()).containsExactly(2, 4);
    }

    @Test
    void ofTasksThatLeaveWhatWasRoutedThereAndIsClosedIsForgotten() throws IOException {
        remember(
                stream(1, GONE).replace("ESTABLISHED", "TIME_WAIT") + " --orig-zone 7",
                stream(2, GONE).replace("ESTABLISHED", "CLOSE"),
                stream(3, GONE).replace("ESTABLISHED", "CLOSE_WAIT"),
                stream(4, OTHER).replace("ESTABLISHED", "TIME_WAIT"),
                stream(5, "10.5.0.4").replace("ESTABLISHED", "TIME_WAIT"),
                connection("tcp", 6, OTHER, 80, OTHER),
                connection("udp", 7, ASKED, 53, OTHER));

        NetworkThread.run(host.network(), () -> {
            try (var table = new ConnectionTable()) {
                assertThat(table.deleteClosed(Set.of(ofLiteral(GONE), ofLiteral(OTHER))))
                        .containsExactly(ofLiteral(GONE));
            }
        });

        assertThat(remembered()).containsExactly(3, 5, 6, 7);
    }

    /** The listing spans many messages, and the table shrinks while it is read. */
    @Test
    void thousandsAreForgottenAmongOthers() throws IOException {
        rememberMany(IntStream.rangeClosed(1, 7_000).mapToObj(port -> stream(port, "10.5.1." + port % 7)));

        forget(IntStream.rangeClosed(1, 6)
                .mapToObj(task -> ConnectionSelector.servedBy(ofLiteral("10.5.1." + task)))
                .toArray(ConnectionSelector[]::new));

        assertThat(remembered()).hasSize(1_000).allMatch(port -> port % 7 == 0);
    }

    /** Clients reuse their ports. All other listed connections have ended in the meantime, which is not an error. */
    @Test
    void aConnectionThatBeganSinceTheListWasReadLivesOn() throws IOException {
        int many = KernelConnections.MAX_REMOVE_BATCH;
        rememberMany(IntStream.rangeClosed(1, many).mapToObj(port -> stream(port, GONE)));

        try (var kernel = kernel()) {
            var names = new ArrayList<byte[]>();
            kernel.list(KernelConnections.IPV4, new byte[0], connection -> names.add(connection.key()));
            assertThat(names).hasSize(many);
            var _ = conntrack.run("", "-F");
            remember(stream(1, OTHER), stream(2, GONE));

            kernel.remove(KernelConnections.IPV4, names);
        }

        assertThat(remembered()).containsExactly(1);
    }

    /** Otherwise every service change would make the daemon read all connections of a busy host. */
    @Test
    void theKernelListsNoMoreThanIsRequested() throws IOException {
        remember(stream(1, GONE), connection("udp", 2, ASKED, 53, GONE), connection("udp", 3, ASKED, 54, OTHER));
        var gone = Optional.of(Inet4Address.ofLiteral(GONE));

        assertThat(portsListed(Connection.filter(Optional.empty(), false))).containsExactlyInAnyOrder(8080, 53, 54);
        assertThat(portsListed(Connection.filter(Optional.empty(), true))).containsExactlyInAnyOrder(53, 54);
        assertThat(portsListed(Connection.filter(gone, false))).containsExactlyInAnyOrder(8080, 53);
        assertThat(portsListed(Connection.filter(gone, true))).containsExactly(53);
    }

    private List<Integer> portsListed(byte[] filter) throws IOException {
        var ports = new ArrayList<Integer>();
        try (var kernel = kernel()) {
            kernel.list(KernelConnections.IPV4, filter, found -> found.port().ifPresent(ports::add));
        }
        return ports;
    }

    private KernelConnections kernel() {
        var opened = new ArrayList<KernelConnections>();
        NetworkThread.run(host.network(), () -> opened.add(new KernelConnections()));
        return opened.getFirst();
    }

    @Test
    void onlyKernelsThatCanDoItFilterByReplyAddress() {
        assertThat(List.of("4.19.0-6", "5.4.0", "5.10.0-8-amd64", "5.14.0-503.el9", "5.16.0", "6.1.0-18", "10.0", ""))
                .filteredOn(Connection::filtersByReplyAddress)
                .containsExactly("5.16.0", "6.1.0-18", "10.0");
    }

    /** A process that deletes connection entries twice and then prints the result. */
    static final class Node {
        private Node() {}

        public static void main(String[] arguments) {
            try (var table = new ConnectionTable()) {
                table.delete(List.of(ConnectionSelector.servedBy(ofLiteral(GONE))));
                System.out.println("goes on with " + table.deleteClosed(Set.of(ofLiteral(GONE))));
            }
            System.out.println("is refused: " + ConnectionTable.accessError().isPresent());
        }
    }

    @Test
    void aNodeThatTheKernelRefusesReportsItOnceAndContinues() throws IOException {
        remember(stream(1, GONE));
        var words = new ArrayList<>(host.entrance());
        words.addAll(
                List.of(Commands.path("setpriv", "util-linux"), "--bounding-set=-net_admin", "--inh-caps=-net_admin"));
        words.addAll(Commands.java(Node.class));

        var output = String.join("\n", Commands.output(words.toArray(String[]::new)));

        assertThat(output)
                .containsOnlyOnce("connections stay pinned to removed tasks")
                .contains("(errno 1);", "CAP_NET_ADMIN", "goes on with []", "is refused: true");
        assertThat(remembered()).containsExactly(1);
    }

    @Test
    void aNodeThatTheKernelLetsAtItsConnectionsHasNothingToReport() {
        NetworkThread.run(
                host.network(), () -> assertThat(ConnectionTable.accessError()).isEmpty());
    }

    @Test
    void whatTheKernelRefusesIsReported() {
        try (var kernel = kernel()) {
            assertThatIOException()
                    .isThrownBy(() -> kernel.remove(KernelConnections.IPV4, List.of(NetlinkMessages.nested(2))))
                    .withMessageContaining("refused to remove a connection (errno 22)");
        }
    }
}
