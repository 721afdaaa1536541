package io.stackctl.node.dataplane.ingress;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.fixtures.Await;
import io.stackctl.node.FreePorts;
import io.stackctl.node.io.EventLoops;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.PortUnreachableException;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(300)
final class UdpIngressTest {
    private static final EventLoops LOOPS = EventLoops.start(2);

    private final int port = FreePorts.next();
    private final List<Echo> echoes = new ArrayList<>();
    private IngressProxy proxy = proxy(LOOPS, Duration.ofSeconds(60), 100);

    private static IngressProxy proxy(EventLoops loops, Duration idle, int flows) {
        return new IngressProxy(
                loops, new IngressSettings(Duration.ofSeconds(1), Duration.ofSeconds(1), 1, 1, 1, 1, 1, idle, flows));
    }

    @AfterEach
    void closeAll() {
        proxy.close();
        echoes.forEach(Echo::close);
    }

    @AfterAll
    static void stopLoops() {
        LOOPS.close();
    }

    private void serve(Optional<String> address, Backend... backends) {
        var published = new PublishedPort(address.map(InetAddress::ofLiteral), port, Protocol.UDP);
        assertThat(proxy.use(
                        List.of(new Frontend(published, "dns", List.of(backends), List.of(), Optional.empty(), false))))
                .isEmpty();
    }

    private void serve(Backend... backends) {
        serve(Optional.empty(), backends);
    }

    @Test
    void aClientStaysWithItsBackendAndClientsTakeTurns() throws IOException {
        serve(echo("a"), echo("b"));
        try (var one = client("127.0.0.1");
                var two = client("127.0.0.1")) {
            String first = one.query("x").backend();
            String second = two.query("x").backend();
            assertThat(List.of(first, second)).containsExactlyInAnyOrder("a", "b");
            for (int i = 0; i < 5; i++) {
                assertThat(one.query("x" + i).backend()).isEqualTo(first);
                assertThat(two.query("y" + i).backend()).isEqualTo(second);
            }
        }
    }

    @Test
    void aClientWhoseBackendLeftTheTableGoesToAnother() throws IOException {
        Backend a = echo("a");
        Backend b = echo("b");
        serve(a);
        try (var client = client("127.0.0.1")) {
            assertThat(client.query("x").backend()).isEqualTo("a");
            serve(b);
            assertThat(client.query("y").backend()).isEqualTo("b");
            serve(a, b);
            assertThat(client.query("z").backend())
                    .as("the client keeps its backend")
                    .isEqualTo("b");
            proxy.drop("b");
            serve(a);
            assertThat(client.query("z").backend()).isEqualTo("a");
        }
    }

    @Test
    void theReplyComesFromTheAddressThatWasQueried() throws IOException {
        serve(echo("a"));
        for (String address : List.of("127.0.0.1", "127.0.0.5", "127.0.0.6", "127.0.0.5")) {
            // The socket is connected, so the kernel drops datagrams from other addresses.
            try (var client = client(address)) {
                assertThat(client.query("x").backend()).isEqualTo("a");
                assertThat(client.query("y").backend()).isEqualTo("a");
            }
        }
    }

    @Test
    void ipv6ClientsAreServedToo() throws IOException {
        serve(echo("a"));
        try (var client = client("::1")) {
            assertThat(client.query("x").backend()).isEqualTo("a");
        } catch (SocketException failure) {
            Assumptions.abort("no IPv6 here: " + failure.getMessage());
        }
    }

    @Test
    void aBindAddressIsTheOnlyOneThatIsServed() throws IOException {
        serve(Optional.of("127.0.0.2"), echo("a"));
        try (var requested = client("127.0.0.2");
                var other = client("127.0.0.1")) {
            assertThat(requested.query("x").backend()).isEqualTo("a");
            assertThat(other.tryQuery("x", Duration.ofMillis(200))).isEmpty();
        }
    }

    @Test
    void aBackendThatIsNotThereLosesOneDatagramAndNoMore() throws Exception {
        var socket = new DatagramSocket(0, InetAddress.ofLiteral("127.0.0.1"));
        var absent = new Backend("absent", (InetSocketAddress) socket.getLocalSocketAddress());
        socket.close();
        serve(absent, echo("b"));
        try (var client = client("127.0.0.1")) {
            Await.until(
                    "the client reaches the other backend",
                    () -> client.tryQuery("x", Duration.ofMillis(100))
                            .map(Response::backend)
                            .equals(Optional.of("b")));
        }
    }

    @Test
    void largeDatagramsArriveWhole() throws IOException {
        serve(echo("a"));
        try (var client = client("127.0.0.1")) {
            String text = "x".repeat(60_000);
            assertThat(client.query(text).text()).isEqualTo(text);
        }
    }

    @Test
    void ofTooManyClientsTheOneSilentForLongestIsForgotten() throws IOException {
        proxy.close();
        proxy = proxy(LOOPS, Duration.ofSeconds(60), 2);
        serve(echo("a"));
        try (var one = client("127.0.0.1");
                var two = client("127.0.0.1");
                var three = client("127.0.0.1")) {
            int portOfOne = one.query("x").seenFrom();
            int portOfTwo = two.query("x").seenFrom();
            assertThat(one.query("y").seenFrom()).isEqualTo(portOfOne);
            three.query("x");
            assertThat(one.query("z").seenFrom())
                    .as("the recently active flow is kept")
                    .isEqualTo(portOfOne);
            assertThat(two.query("z").seenFrom())
                    .as("the oldest flow was evicted")
                    .isNotEqualTo(portOfTwo);
        }
    }

    @Test
    void aSilentClientIsForgotten() throws Exception {
        proxy.close();
        proxy = proxy(LOOPS, Duration.ofMillis(40), 100);
        serve(echo("a"));
        try (var client = client("127.0.0.1")) {
            var first = new AtomicInteger();
            // A response that arrives after the flow has expired is lost.
            Await.until("a response", () -> {
                client.tryQuery("x", Duration.ofMillis(500)).ifPresent(response -> first.set(response.seenFrom()));
                return first.get() != 0;
            });
            Await.pollingEvery(
                    "the client comes through another socket",
                    Duration.ofMillis(120),
                    () -> client.tryQuery("y", Duration.ofMillis(500))
                            .filter(response -> response.seenFrom() != first.get())
                            .isPresent());
        }
    }

    @Test
    void theJdksOwnSocketsDoAsWell() throws IOException {
        try (var portable = EventLoops.startPortable(1)) {
            proxy = proxy(portable, Duration.ofSeconds(60), 100);
            serve(echo("a"));
            try (var client = client("127.0.0.1")) {
                assertThat(client.query("x").backend()).isEqualTo("a");
            }
            proxy.close();
        }
    }

    private Backend echo(String id) throws IOException {
        var echo = new Echo(id);
        echoes.add(echo);
        return new Backend(id, echo.address());
    }

    private Client client(String address) throws IOException {
        return new Client(new InetSocketAddress(InetAddress.ofLiteral(address), port));
    }

    /** The responding backend, the source port that it saw, and the echoed text. */
    private record Response(String backend, int seenFrom, String text) {}

    /** Sends each datagram back with its own name and the sender's port before it. */
    private static final class Echo implements AutoCloseable {
        private final DatagramSocket socket = new DatagramSocket(0, InetAddress.ofLiteral("127.0.0.1"));

        Echo(String id) throws IOException {
            Thread.ofVirtual().start(() -> {
                try {
                    while (true) {
                        var packet = new DatagramPacket(new byte[65_535], 65_535);
                        socket.receive(packet);
                        String text = new String(packet.getData(), 0, packet.getLength(), StandardCharsets.US_ASCII);
                        byte[] response =
                                (id + " " + packet.getPort() + " " + text).getBytes(StandardCharsets.US_ASCII);
                        socket.send(new DatagramPacket(response, response.length, packet.getSocketAddress()));
                    }
                } catch (IOException _) {
                    // The test is over.
                }
            });
        }

        InetSocketAddress address() {
            return (InetSocketAddress) socket.getLocalSocketAddress();
        }

        @Override
        public void close() {
            socket.close();
        }
    }

    private static final class Client implements AutoCloseable {
        private final DatagramSocket socket = new DatagramSocket();

        Client(InetSocketAddress server) throws IOException {
            socket.connect(server);
        }

        Response query(String text) throws IOException {
            return tryQuery(text, Duration.ofSeconds(20))
                    .orElseThrow(() -> new AssertionError("no response to " + text.substring(0, 1)));
        }

        Optional<Response> tryQuery(String text, Duration limit) throws IOException {
            byte[] bytes = text.getBytes(StandardCharsets.US_ASCII);
            var packet = new DatagramPacket(new byte[65_535], 65_535);
            try {
                socket.setSoTimeout((int) limit.toMillis());
                socket.send(new DatagramPacket(bytes, bytes.length));
                socket.receive(packet);
            } catch (SocketTimeoutException | PortUnreachableException _) {
                return Optional.empty();
            }
            String[] parts =
                    new String(packet.getData(), 0, packet.getLength(), StandardCharsets.US_ASCII).split(" ", 3);
            return Optional.of(new Response(parts[0], Integer.parseInt(parts[1]), parts[2]));
        }

        @Override
        public void close() {
            socket.close();
        }
    }
}
