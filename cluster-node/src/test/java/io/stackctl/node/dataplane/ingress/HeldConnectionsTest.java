package io.stackctl.node.dataplane.ingress;

import static io.stackctl.node.dataplane.ingress.TcpIngressTest.SETTINGS;
import static io.stackctl.node.dataplane.ingress.TcpIngressTest.frontend;
import static io.stackctl.node.dataplane.ingress.TcpIngressTest.settings;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stackctl.fixtures.Await;
import io.stackctl.node.FreePorts;
import io.stackctl.node.io.EventLoops;
import java.io.IOException;
import java.net.InetAddress;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Connections to a port that has no backend yet. */
@Timeout(300)
final class HeldConnectionsTest {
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

    private void serve(Backend... backends) {
        assertThat(proxy.use(List.of(frontend(Optional.empty(), port, backends))))
                .isEmpty();
    }

    @Test
    void aHeldConnectionThatEndedItsInputEarlyLosesNothing() throws IOException {
        serve();
        try (var a = TestService.echo("a");
                var client = new TestClient(port)) {
            client.send("all that I have to say");
            client.socket().shutdownOutput();
            serve(a.backend());
            assertThat(client.receive()).isEqualTo("a all that I have to say");
            assertThat(client.socket().getInputStream().read()).isEqualTo(-1);
        }
    }

    @Test
    void aConnectionIsHeldNoLongerThanTheLimit() {
        proxy = new IngressProxy(LOOPS, settings(Duration.ofMillis(300), 10, 50));
        serve();
        assertThatThrownBy(() -> TestClient.queryOnce(port, "nobody comes")).isInstanceOf(IOException.class);
    }

    @Test
    void noMoreConnectionsAreHeldThanTheLimit() throws Exception {
        proxy = new IngressProxy(LOOPS, settings(Duration.ofSeconds(30), 1, 50));
        serve();
        try (var a = TestService.echo("a");
                var executor = Executors.newVirtualThreadPerTaskExecutor()) {
            var clients = new ExecutorCompletionService<String>(executor);
            clients.submit(() -> TestClient.queryOnce(port, "x"));
            clients.submit(() -> TestClient.queryOnce(port, "x"));
            Future<String> tooMany = clients.take();
            assertThatThrownBy(tooMany::get).hasCauseInstanceOf(IOException.class);
            serve(a.backend());
            assertThat(clients.take().get()).isEqualTo("a");
        }
    }

    @Test
    void connectionsThatArriveAtOnceDoNotExceedTheLimit() throws Exception {
        var context = new ProxyContext(LOOPS, settings(Duration.ofSeconds(30), 1, 50));
        var frontend = frontend(Optional.empty(), port);
        var acceptor = new TcpAcceptor(context, new BackendLists(context, frontend), frontend);
        var held = new AtomicInteger();
        var mostHeld = new AtomicInteger();
        var socket = LOOPS.newSocket(InetAddress.getLoopbackAddress());
        var client = new RelayEnd(socket, context.budget());
        Callable<Object> arrivals = Executors.callable(() -> {
            var connection = new TcpConnection(context, acceptor, client, new Backends(List.of()));
            for (int i = 0; i < 100_000; i++) {
                if (acceptor.hold(connection)) {
                    mostHeld.accumulateAndGet(held.incrementAndGet(), Math::max);
                    held.decrementAndGet();
                    acceptor.release(connection);
                }
            }
        });
        try (var threads = Executors.newCachedThreadPool()) {
            for (var result : threads.invokeAll(Collections.nCopies(8, arrivals))) {
                result.get();
            }
        } finally {
            socket.unsafe().closeForcibly();
        }
        assertThat(mostHeld).hasValue(1);
    }

    @Test
    void aPortSpecifiesItselfHowLongItsConnectionsWait() throws IOException {
        proxy = new IngressProxy(LOOPS, settings(Duration.ZERO, 10, 50));
        assertThat(proxy.use(List.of(holding(Duration.ofSeconds(30))))).isEmpty();
        try (var a = TestService.echo("a");
                var client = new TestClient(port)) {
            client.send("early");
            // This rejection shows that enough time has passed for a connection that is not held to be refused.
            int impatient = FreePorts.next();
            assertThat(proxy.use(List.of(holding(Duration.ofSeconds(30)), frontend(Optional.empty(), impatient))))
                    .isEmpty();
            assertThatThrownBy(() -> TestClient.queryOnce(impatient, "nobody comes"))
                    .isInstanceOf(IOException.class);
            serve(a.backend());
            assertThat(client.receive()).isEqualTo("a early");
        }
    }

    @Test
    void aPortThatIsServedLearnsHowLongItsConnectionsWait() {
        serve();
        assertThat(proxy.use(List.of(holding(Duration.ZERO)))).isEmpty();
        assertThatThrownBy(() -> TestClient.queryOnce(port, "nobody comes")).isInstanceOf(IOException.class);
    }

    private Frontend holding(Duration time) {
        return new Frontend(
                frontend(Optional.empty(), port).port(), "shop_web", List.of(), List.of(), Optional.of(time), false);
    }

    @Test
    void connectionsThatWaitAtManyPortsLeaveRoomForTheOthers() throws Exception {
        var ports = List.of(port, FreePorts.next());
        assertThat(proxy.use(ports.stream()
                        .map(each -> frontend(Optional.empty(), each))
                        .toList()))
                .isEmpty();
        var clients = new ArrayList<TestClient>();
        for (int i = 0; i < SETTINGS.maxHeld(); i++) {
            clients.add(new TestClient(ports.get(i % 2)));
        }
        Await.until("all connections are held", () -> proxy.heldConnections() == SETTINGS.maxHeld());
        assertThatThrownBy(() -> TestClient.queryOnce(port, "one too many")).isInstanceOf(IOException.class);
        assertThat(proxy.use(List.of())).isEmpty();
        for (var client : clients) {
            assertThatThrownBy(client::receive).isInstanceOf(IOException.class);
            client.close();
        }
        Await.until("no connection is held", () -> proxy.heldConnections() == 0);
    }

    @Test
    void aClientThatHasHungUpYieldsToAClientThatStillWaits() throws Exception {
        proxy = new IngressProxy(LOOPS, settings(Duration.ofSeconds(30), 1, 10));
        serve();
        try (var a = TestService.echo("a");
                var gone = new TestClient(port)) {
            Await.until("the connection is held", () -> proxy.heldConnections() == 1);
            // The proxy cannot tell this from a close, and the test can still see the connection end.
            gone.socket().shutdownOutput();
            var waiting = new ArrayList<TestClient>();
            Await.until("another connection is held", () -> waiting.addAll(displace(gone)));
            serve(a.backend());
            assertThat(waiting.getFirst().receive()).isEqualTo("a hello");
            waiting.getFirst().close();
        }
    }

    /** Returns a client that has sent hello and displaced {@code held}, or an empty list if it was refused. */
    private List<TestClient> displace(TestClient held) throws Exception {
        try {
            var client = new TestClient(port);
            client.send("hello");
            Await.until("the proxy closes one of the connections", () -> isClosed(held) || isClosed(client));
            if (isClosed(held)) {
                return List.of(client);
            }
            client.close();
        } catch (IOException refused) {
            // No room yet.
        }
        return List.of();
    }

    private static boolean isClosed(TestClient client) throws IOException {
        var socket = client.socket();
        int usualTimeout = socket.getSoTimeout();
        socket.setSoTimeout(1);
        try {
            return socket.getInputStream().read() < 0;
        } catch (SocketTimeoutException silence) {
            return false;
        } catch (IOException reset) {
            return true;
        } finally {
            socket.setSoTimeout(usualTimeout);
        }
    }

    @Test
    void aHeldConnectionEndsWhenItsPortIsNoLongerPublished() throws IOException {
        serve();
        try (var client = new TestClient(port)) {
            client.send("hello");
            proxy.use(List.of());
            assertThatThrownBy(client::receive).isInstanceOf(IOException.class);
        }
    }
}
