package io.stackctl.node.dataplane.dns;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.netty.handler.codec.dns.DnsRecordType;
import io.stackctl.fixtures.Await;
import io.stackctl.node.FreePorts;
import io.stackctl.node.dataplane.dns.DnsTable.Client;
import io.stackctl.node.dataplane.dns.DnsTable.ExternalDns;
import io.stackctl.node.io.EventLoops;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(300)
final class UpstreamTest {
    private static final InetAddress GATEWAY = InetAddress.ofLiteral("127.0.0.1");
    private static final InetAddress OF_HOST = InetAddress.ofLiteral("127.0.0.11");
    private static final InetAddress OF_ENGINE = InetAddress.ofLiteral("127.0.0.12");
    private static final InetAddress SILENT = InetAddress.ofLiteral("127.0.0.13");
    private static final InetAddress OF_SERVICE = InetAddress.ofLiteral("127.0.0.14");
    private static final InetAddress PLAIN_CLIENT = InetAddress.ofLiteral("127.0.0.21");
    private static final InetAddress CLIENT_WITH_SERVERS = InetAddress.ofLiteral("127.0.0.22");

    private final EventLoops loops = EventLoops.start(1);
    private final int port;
    private final int upstreamPort;
    private final DnsServer server;
    private volatile List<InetAddress> ofEngine = List.of();

    UpstreamTest(@TempDir Path directory) throws IOException {
        port = FreePorts.next();
        upstreamPort = FreePorts.next();
        var file = Files.writeString(directory.resolve("resolv.conf"), "nameserver " + OF_HOST.getHostAddress());
        var settings = new DnsSettings(file, port, upstreamPort, Duration.ofMillis(50), Duration.ofSeconds(30), 16);
        server = new DnsServer(loops, settings, () -> ofEngine);
        assertThat(server.listenOn(Set.of(GATEWAY))).isEmpty();
        var client = new Client(List.of(), Optional.empty(), new ExternalDns.Servers(List.of(SILENT, OF_SERVICE)));
        server.use(new DnsTable(Map.of(CLIENT_WITH_SERVERS, client), Map.of()));
    }

    @AfterEach
    void stop() {
        server.close();
        loops.close();
    }

    @Test
    void theServersOfTheServiceComeBeforeTheEnginesAndThoseBeforeTheHosts() throws IOException {
        try (var _ = FakeResolver.saying(at(OF_HOST), "192.0.2.1");
                var _ = FakeResolver.saying(at(OF_ENGINE), "192.0.2.2");
                var _ = FakeResolver.saying(at(OF_SERVICE), "192.0.2.3")) {
            assertThat(query(PLAIN_CLIENT)).containsExactly("192.0.2.1");
            ofEngine = List.of(OF_ENGINE);
            assertThat(query(PLAIN_CLIENT)).containsExactly("192.0.2.2");
            assertThat(query(CLIENT_WITH_SERVERS)).containsExactly("192.0.2.3");
        }
    }

    /** The sole server responds only after a later query to another server has timed out. */
    @Test
    void aSoleServerIsWaitedForLongerThanOneThatAnotherFollows() throws IOException {
        Function<byte[], List<byte[]>> slowly = query -> List.of(
                FakeResolver.addressResponse(query, query(CLIENT_WITH_SERVERS).getFirst()));
        try (var _ = FakeResolver.overUdp(at(OF_HOST), slowly);
                var _ = FakeResolver.silent(at(SILENT));
                var _ = FakeResolver.saying(at(OF_SERVICE), "192.0.2.3")) {
            assertThat(query(PLAIN_CLIENT)).containsExactly("192.0.2.3");
        }
    }

    private InetSocketAddress at(InetAddress address) {
        return new InetSocketAddress(address, upstreamPort);
    }

    private List<String> query(InetAddress client) {
        try {
            return new DnsClient(client, new InetSocketAddress(GATEWAY, port))
                    .query("example.org.", DnsRecordType.A)
                    .values();
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    @Test
    void resolversAreAProblemOnlyFromWhenTheyStopRespondingUntilTheyRespondAgain() throws IOException {
        assertThat(server.upstreamProblem()).isEmpty();
        assertThat(query(PLAIN_CLIENT)).isEmpty();
        assertThatIOException().as("they have never responded").isThrownBy(server::upstreamProblem);

        try (var resolver = FakeResolver.saying(at(OF_HOST), "192.0.2.1")) {
            query(PLAIN_CLIENT);
            assertThat(server.upstreamProblem()).isEmpty();
            assertThat(resolver.requested())
                    .as("a working resolver is not probed")
                    .hasSize(1);
        }
        query(CLIENT_WITH_SERVERS);
        assertThat(server.upstreamProblem())
                .as("a service's own servers do not count")
                .isEmpty();

        query(PLAIN_CLIENT);
        assertThat(server.upstreamProblem().orElseThrow().text()).contains("no longer respond (127.0.0.11)");

        try (var _ = FakeResolver.overUdp(at(OF_HOST), query -> List.of(FakeResolver.bare(query, 0x8005)))) {
            Await.until("a probe gets a response", Duration.ofSeconds(30), this::upstreamIsHealthy);
        }
    }

    private boolean upstreamIsHealthy() {
        try {
            return server.upstreamProblem().isEmpty();
        } catch (IOException unknown) {
            throw new AssertionError(unknown);
        }
    }

    @Test
    void resolversThatHaveNeverRespondedAreNotProbed() throws IOException {
        assertThat(query(PLAIN_CLIENT)).isEmpty();

        try (var resolver = FakeResolver.saying(at(OF_HOST), "192.0.2.1")) {
            assertThatIOException().isThrownBy(server::upstreamProblem);
            assertThat(server.upstreamProblem()).as("no task has asked since").isEmpty();
            assertThat(resolver.requested()).isEmpty();
        }
    }
}
