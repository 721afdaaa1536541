package io.stackctl.node.dataplane.ingress;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stackctl.fixtures.Await;
import io.stackctl.node.FreePorts;
import io.stackctl.node.io.EventLoops;
import java.io.IOException;
import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(300)
final class TcpIngressTest {
    static final IngressSettings SETTINGS = new IngressSettings(
            Duration.ofSeconds(30), Duration.ofSeconds(30), 10, 15, 100, 50, 256 * 1024, Duration.ofSeconds(30), 10);

    private static final EventLoops LOOPS = EventLoops.start(2);

    private final int port = FreePorts.next();
    private IngressProxy proxy = new IngressProxy(LOOPS, SETTINGS);

    @AfterAll
    static void stopLoops() {
        LOOPS.close();
    }

    @AfterEach
    void closeProxy() {
        proxy.close();
    }

    private Frontend frontend(Backend... backends) {
        return frontend(Optional.empty(), port, backends);
    }

    static Frontend frontend(Optional<String> address, int port, Backend... backends) {
        return new Frontend(
                new PublishedPort(address.map(InetAddress::ofLiteral), port, Protocol.TCP),
                "shop_web",
                List.of(backends),
                List.of(),
                Optional.empty(),
                false);
    }

    private void serve(Backend... backends) {
        assertThat(proxy.use(List.of(frontend(backends)))).isEmpty();
    }

    @Test
    void connectionsGoToEachBackendInTurn() throws IOException {
        try (var a = TestService.echo("a");
                var b = TestService.echo("b");
                var c = TestService.echo("c")) {
            serve(a.backend(), b.backend(), c.backend());
            var responses = new ArrayList<String>();
            for (int i = 0; i < 6; i++) {
                responses.add(TestClient.queryOnce(port, "hello"));
            }
            assertThat(responses).containsExactly("a", "b", "c", "a", "b", "c");
        }
    }

    @Test
    void aBackendThatRefusesIsFollowedByTheNextBeforeTheClientNotices() throws IOException {
        try (var live = TestService.echo("live")) {
            serve(TestService.absent("gone"), TestService.absent("gone too"), live.backend());
            for (int i = 0; i < 6; i++) {
                assertThat(TestClient.queryOnce(port, "hello " + i)).isEqualTo("live");
            }
        }
    }

    @Test
    void aClientWhoseEveryBackendRefusesLearnsItAtOnce() throws IOException {
        serve(TestService.absent("gone"), TestService.absent("gone too"));
        assertThatThrownBy(() -> TestClient.queryOnce(port, "hello")).isInstanceOf(IOException.class);
        assertThat(proxy.openConnections("gone")).isZero();
    }

    @Test
    void aSwapOfAllBackendsUnderLoadLosesNoRequest() throws Exception {
        try (var a = TestService.echo("a");
                var b = TestService.echo("b");
                var executor = Executors.newVirtualThreadPerTaskExecutor()) {
            serve(a.backend());
            var stop = new AtomicBoolean();
            Callable<Integer> load = () -> {
                int requested = 0;
                for (; !stop.get() || requested == 0; requested++) {
                    assertThat(TestClient.queryOnce(port, "request " + requested))
                            .isIn("a", "b");
                }
                return requested;
            };
            List<Future<Integer>> clients =
                    IntStream.range(0, 4).mapToObj(_ -> executor.submit(load)).toList();
            for (int i = 0; i < 200; i++) {
                serve(i % 2 == 0 ? b.backend() : a.backend());
                TestClient.queryOnce(port, "between two swaps");
            }
            stop.set(true);
            for (Future<Integer> client : clients) {
                assertThat(client.get()).isPositive();
            }
        }
    }

    @Test
    void aLiveConnectionStaysWithItsBackendUntilItIsDropped() throws Exception {
        try (var a = TestService.echo("a");
                var b = TestService.echo("b")) {
            serve(a.backend());
            try (var old = new TestClient(port)) {
                assertThat(old.query("first")).isEqualTo("a");
                serve(b.backend());
                assertThat(TestClient.queryOnce(port, "new")).isEqualTo("b");
                assertThat(old.query("still here")).isEqualTo("a");
                assertThat(proxy.openConnections("a")).isEqualTo(1);

                assertThat(proxy.use(List.of())).isEmpty();
                assertThat(old.query("the port itself is gone")).isEqualTo("a");
                assertThatThrownBy(() -> new TestClient(port)).isInstanceOf(IOException.class);

                proxy.drop("a");
                assertThatThrownBy(() -> old.query("cut")).isInstanceOf(IOException.class);
                Await.until("no connection to backend a is open", () -> proxy.openConnections("a") == 0);
            }
        }
    }

    @Test
    void connectionsThatEndedAreNoLongerCounted() throws Exception {
        try (var a = TestService.echo("a")) {
            serve(a.backend());
            try (var one = new TestClient(port);
                    var two = new TestClient(port)) {
                one.query("x");
                two.query("y");
                assertThat(proxy.openConnections("a")).isEqualTo(2);
            }
            Await.until("neither connection is counted", () -> proxy.openConnections("a") == 0);
            Await.until("no bytes are buffered", () -> proxy.bufferedBytes() == 0);
        }
    }

    @Test
    void aConnectionIsHeldUntilThereIsAFirstBackend() throws IOException {
        serve();
        try (var a = TestService.echo("a");
                var client = new TestClient(port)) {
            client.send("early");
            serve(a.backend());
            assertThat(client.receive()).isEqualTo("a early");
        }
    }

    @Test
    void aBackendLearnsWhoseConnectionItIsOnceAndBeforeAnythingElse() throws IOException {
        try (var a = new TestService("a", client -> client.getInputStream().transferTo(client.getOutputStream()))) {
            assertThat(proxy.use(List.of(new Frontend(
                            frontend().port(),
                            "shop_web",
                            List.of(a.backend()),
                            List.of(a.backend()),
                            Optional.empty(),
                            true))))
                    .isEmpty();
            try (var client = new TestClient(port)) {
                var ports = "%04x%04x".formatted(client.socket().getLocalPort(), port);
                assertThat(echoed(client))
                        .isEqualTo("0d0a0d0a000d0a515549540a" + "2111000c" + "7f0000017f000001" + ports + "78");
            }
            try (var client = new TestClient("::1", port)) {
                var ports = "%04x%04x".formatted(client.socket().getLocalPort(), port);
                var one = "0".repeat(31) + "1";
                assertThat(echoed(client))
                        .isEqualTo("0d0a0d0a000d0a515549540a" + "21210024" + one + one + ports + "78");
            }
            var here = InetAddress.ofLiteral("127.0.0.1");
            proxy.setTransit(new Transit(Optional.of(here), Set.of(here), false));
            try (var client = new TestClient(port)) {
                assertThat(echoed(client))
                        .as("another node has already sent the PROXY header")
                        .isEqualTo("78");
            }
        }
    }

    /** Sends a single x and returns the echoed bytes in hexadecimal. */
    private static String echoed(TestClient client) throws IOException {
        client.socket().getOutputStream().write('x');
        client.socket().shutdownOutput();
        return HexFormat.of().formatHex(client.socket().getInputStream().readAllBytes());
    }

    @Test
    void connectionsBeyondTheLimitOfAPortWaitForTheirTurn() throws Exception {
        proxy = new IngressProxy(LOOPS, settings(Duration.ofSeconds(30), 10, 2));
        try (var a = TestService.echo("a")) {
            serve(a.backend());
            try (var first = new TestClient(port);
                    var second = new TestClient(port);
                    var third = new TestClient(port)) {
                assertThat(first.query("1")).isEqualTo("a");
                assertThat(second.query("2")).isEqualTo("a");
                third.send("3");
                assertThat(proxy.openConnections("a")).isEqualTo(2);
                first.socket().close();
                assertThat(third.receive()).isEqualTo("a 3");
            }
        }
    }

    @Test
    void aStackThatHasUsedUpTheProxysConnectionsDoesNotLockOutAnother() throws IOException {
        var limit = Duration.ofSeconds(30);
        proxy = new IngressProxy(LOOPS, new IngressSettings(limit, limit, 10, 15, 1, 50, 256 * 1024, limit, 10));
        int blogPort = FreePorts.next();
        try (var a = TestService.echo("a")) {
            var blog = new Frontend(
                    new PublishedPort(Optional.empty(), blogPort, Protocol.TCP),
                    "blog_web",
                    List.of(a.backend()),
                    List.of(),
                    Optional.empty(),
                    false);
            assertThat(proxy.use(List.of(frontend(a.backend()), blog))).isEmpty();
            try (var greedy = new TestClient(port)) {
                assertThat(greedy.query("1")).isEqualTo("a");

                assertThatThrownBy(() -> TestClient.queryOnce(port, "2")).isInstanceOf(IOException.class);
                assertThat(TestClient.queryOnce(blogPort, "3")).isEqualTo("a");
            }
        }
    }

    static IngressSettings settings(Duration hold, int held, int connectionsOfPort) {
        return new IngressSettings(
                SETTINGS.connectTimeout(),
                hold,
                held,
                SETTINGS.maxHeld(),
                SETTINGS.maxConnections(),
                connectionsOfPort,
                SETTINGS.maxBufferedBytes(),
                SETTINGS.flowIdleTimeout(),
                SETTINGS.maxFlowsPerPort());
    }

    @Test
    void aConnectionThatWasHeldLivesOnWhenTheTimeToHoldIsOver() throws Exception {
        proxy = new IngressProxy(LOOPS, settings(Duration.ofMillis(300), 10, 50));
        int portWithoutBackends = FreePorts.next();
        var empty = frontend(Optional.empty(), portWithoutBackends);
        assertThat(proxy.use(List.of(frontend(), empty))).isEmpty();
        try (var a = TestService.echo("a")) {
            var held = new AtomicReference<TestClient>();
            // Retry if this thread was paused for longer than the connection may be held.
            Await.until("a connection is held, then served", () -> {
                proxy.use(List.of(frontend(), empty));
                var client = new TestClient(port);
                client.send("x");
                proxy.use(List.of(frontend(a.backend()), empty));
                try {
                    assertThat(client.receive()).isEqualTo("a x");
                    held.set(client);
                    return true;
                } catch (IOException reset) {
                    client.close();
                    return false;
                }
            });
            try (var early = held.get();
                    var later = new TestClient(portWithoutBackends)) {
                assertThatThrownBy(() -> later.query("my time is over, and with it that of the other"))
                        .isInstanceOf(IOException.class);
                assertThat(early.query("y")).isEqualTo("a");
            }
        }
    }

    @Test
    void manySlowReadersTogetherHoldNoMoreThanTheBudget() throws Exception {
        int readers = 15;
        var chunk = new byte[16_384];
        try (var a = new TestService("a", client -> {
            // 16 MiB: more than the kernel's buffers of one connection take here.
            for (int i = 0; i < 1024; i++) {
                client.getOutputStream().write(chunk);
            }
        })) {
            serve(a.backend());
            var clients = new ArrayList<TestClient>();
            for (int i = 0; i < readers; i++) {
                clients.add(new TestClient(port));
            }
            Await.until("the budget is spent", () -> proxy.bufferedBytes() > SETTINGS.maxBufferedBytes());
            long most = SETTINGS.maxBufferedBytes() + readers * 16_384L;
            for (TestClient client : clients) {
                assertThat(proxy.bufferedBytes()).isLessThanOrEqualTo(most);
                assertThat(client.socket().getInputStream().readAllBytes()).hasSize(1024 * chunk.length);
                client.close();
            }
        }
        Await.until("no bytes are buffered", () -> proxy.bufferedBytes() == 0);
    }

    @Test
    void theJdksOwnSocketsDoAsWell() throws Exception {
        try (var portable = EventLoops.startPortable(1);
                var a = TestService.echo("a")) {
            proxy = new IngressProxy(portable, SETTINGS);
            serve(a.backend());
            try (var client = new TestClient(port)) {
                assertThat(client.query("hello")).isEqualTo("a");
                client.socket().shutdownOutput();
                assertThat(client.socket().getInputStream().read()).isEqualTo(-1);
            }
            Await.until("no connection is open", () -> proxy.openConnections("a") == 0);
            proxy.close();
        }
    }
}
