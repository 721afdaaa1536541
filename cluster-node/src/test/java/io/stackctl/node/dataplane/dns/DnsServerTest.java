package io.stackctl.node.dataplane.dns;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.handler.codec.dns.DnsRecordType;
import io.stackctl.node.FreePorts;
import io.stackctl.node.dataplane.dns.DnsClient.Response;
import io.stackctl.node.dataplane.dns.DnsTable.Client;
import io.stackctl.node.dataplane.dns.DnsTable.ExternalDns;
import io.stackctl.node.dataplane.dns.DnsTable.Zone;
import io.stackctl.node.io.EventLoops;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(300)
@Tag("slow")
final class DnsServerTest {
    private static final InetAddress GATEWAY = InetAddress.ofLiteral("127.0.0.1");
    private static final InetAddress OTHER_GATEWAY = InetAddress.ofLiteral("127.0.0.2");
    private static final InetAddress SHOP_CLIENT = InetAddress.ofLiteral("127.0.0.21");
    private static final InetAddress BLOG_CLIENT = InetAddress.ofLiteral("127.0.0.22");
    private static final InetAddress UNKNOWN = InetAddress.ofLiteral("127.0.0.23");
    private static final InetAddress FIRST = InetAddress.ofLiteral("127.0.0.11");
    private static final InetAddress SECOND = InetAddress.ofLiteral("127.0.0.12");

    private static EventLoops loops;

    @TempDir
    private Path directory;

    private int port;
    private int upstreamPort;
    private DnsServer server;

    @BeforeAll
    static void startLoops() {
        loops = EventLoops.start(2);
    }

    @AfterAll
    static void stopLoops() {
        loops.close();
    }

    @BeforeEach
    void listen() throws IOException {
        port = FreePorts.next();
        upstreamPort = FreePorts.next();
        resolvers(FIRST, SECOND);
        start(Duration.ofSeconds(30), 16);
    }

    @AfterEach
    void stop() {
        server.close();
    }

    private void start(Duration upstreamTimeout, int queriesInFlight) {
        server = new DnsServer(
                loops,
                new DnsSettings(
                        directory.resolve("resolv.conf"),
                        port,
                        upstreamPort,
                        upstreamTimeout,
                        upstreamTimeout,
                        queriesInFlight),
                List::of);
        assertThat(server.listenOn(Set.of(GATEWAY))).isEmpty();
        server.use(TABLE);
    }

    private void restart(Duration upstreamTimeout, int queriesInFlight) {
        server.close();
        start(upstreamTimeout, queriesInFlight);
    }

    private static final DnsTable TABLE = new DnsTable(
            Map.of(
                    SHOP_CLIENT,
                    Client.onNetworks(List.of("shop", "shared")),
                    BLOG_CLIENT,
                    new Client(List.of("blog"), Optional.of("blog"), new DnsTable.ExternalDns.HostResolvers())),
            Map.of(
                    "shop",
                    new Zone(
                            Map.of(
                                    "Web",
                                    addresses(1, 3),
                                    "idle",
                                    List.of(),
                                    "many",
                                    addresses(1, 60),
                                    "tasks.large",
                                    addresses(1, 200),
                                    "db",
                                    addresses(200, 200)),
                            Map.of(),
                            Map.of(InetAddress.ofLiteral("10.1.0.1"), "shop_web.1.k3x")),
                    "shared",
                    new Zone(Map.of("db", addresses(90, 90), "idle", addresses(91, 91)), Map.of(), Map.of()),
                    "blog",
                    new Zone(Map.of("web", addresses(77, 77)), Map.of(), Map.of())));

    private static List<InetAddress> addresses(int from, int to) {
        return IntStream.rangeClosed(from, to)
                .mapToObj(i -> InetAddress.ofLiteral("10.1.0." + i))
                .toList();
    }

    @Test
    void aContainerGetsTheNamesOfItsOwnNetworksAndOfNoOther() throws IOException {
        try (var upstream = FakeResolver.saying(upstream(FIRST), "9.9.9.9")) {
            assertThat(from(SHOP_CLIENT).query("web.", DnsRecordType.A).values())
                    .containsExactlyInAnyOrder("10.1.0.1", "10.1.0.2", "10.1.0.3");
            assertThat(from(BLOG_CLIENT).query("web.", DnsRecordType.A).values())
                    .containsExactly("10.1.0.77");
            assertThat(upstream.requested()).isEmpty();

            assertThat(from(BLOG_CLIENT).query("many.", DnsRecordType.A).values())
                    .containsExactly("9.9.9.9");
            assertThat(from(UNKNOWN).query("web.", DnsRecordType.A).values()).containsExactly("9.9.9.9");
            assertThat(upstream.requested()).hasSize(2);
        }
    }

    @Test
    void aNameInTwoNetworksIsResolvedByTheFirstThatHasAddressesForIt() throws IOException {
        assertThat(from(SHOP_CLIENT).query("db.", DnsRecordType.A).values()).containsExactly("10.1.0.200");
        assertThat(from(SHOP_CLIENT).query("idle.", DnsRecordType.A).values()).containsExactly("10.1.0.91");
    }

    @Test
    void lettersCaseDoesNotMatter() throws IOException {
        assertThat(from(BLOG_CLIENT).query("wEB.", DnsRecordType.A).values()).containsExactly("10.1.0.77");
    }

    @Test
    void eachResponseStartsWithTheNextAddressEvenWhenIpv6IsRequestedInBetween() throws IOException {
        var firsts = new TreeSet<String>();
        for (int i = 0; i < 3; i++) {
            firsts.add(from(SHOP_CLIENT).query("web.", DnsRecordType.A).values().getFirst());
            from(SHOP_CLIENT).query("web.", DnsRecordType.AAAA);
        }
        assertThat(firsts).containsExactly("10.1.0.1", "10.1.0.2", "10.1.0.3");
    }

    @Test
    void aKnownNameWithoutTheRequestedKindOfAddressIsEmptyAndNeverQueriedElsewhere() throws IOException {
        try (var upstream = FakeResolver.saying(upstream(FIRST), "9.9.9.9")) {
            assertThat(from(SHOP_CLIENT).query("web.", DnsRecordType.AAAA).withoutSize())
                    .isEqualTo(Response.none(0));
            assertThat(from(SHOP_CLIENT).query("web.", DnsRecordType.MX).withoutSize())
                    .isEqualTo(Response.none(0));
            server.use(new DnsTable(
                    Map.of(SHOP_CLIENT, Client.onNetworks(List.of("shop"))),
                    Map.of("shop", new Zone(Map.of("idle", List.of()), Map.of(), Map.of()))));
            assertThat(from(SHOP_CLIENT).query("idle.", DnsRecordType.A).withoutSize())
                    .isEqualTo(Response.none(0));
            assertThat(upstream.requested()).isEmpty();
        }
    }

    @Test
    void anAddressOfOursIsGivenItsNameBack() throws IOException {
        assertThat(from(SHOP_CLIENT)
                        .query("1.0.1.10.in-addr.arpa.", DnsRecordType.PTR)
                        .values())
                .containsExactly("shop_web.1.k3x.");
    }

    @Test
    void aResponseThatIsTooLongForTheClientIsCutAndComesWholeOverTcpOrEdns() throws IOException {
        Response plain = from(SHOP_CLIENT).query("many.", DnsRecordType.A);
        assertThat(plain.truncated()).isTrue();
        assertThat(plain.bytes()).isLessThanOrEqualTo(512);
        assertThat(plain.values()).hasSizeGreaterThan(20);

        Response overTcp = from(SHOP_CLIENT).queryOverTcp("many.", DnsRecordType.A);
        assertThat(overTcp.truncated()).isFalse();
        assertThat(overTcp.values()).hasSize(60);

        Response edns = from(SHOP_CLIENT).queryWithEdns("many.", DnsRecordType.A, 1232);
        assertThat(edns.truncated()).isFalse();
        assertThat(edns.values()).hasSize(60);
    }

    @Test
    void twoHundredTasksFindAllTheirPeersAtOnce() throws IOException {
        var client = from(SHOP_CLIENT);
        var seenWithoutTcp = new TreeSet<String>();
        var connections = new ArrayList<Socket>();
        try {
            for (int task = 0; task < 200; task++) {
                var first = client.query("tasks.large.", DnsRecordType.A);
                assertThat(first.truncated()).isTrue();
                seenWithoutTcp.add(first.values().getFirst());
                connections.add(new Socket(GATEWAY, port, SHOP_CLIENT, 0));
            }

            assertThat(seenWithoutTcp)
                    .as("truncated responses rotate through all tasks")
                    .hasSize(200);
            assertThat(client.queryOverTcp("tasks.large.", DnsRecordType.A).values())
                    .hasSize(200)
                    .doesNotHaveDuplicates();
            assertThat(client.queryWithEdns("tasks.large.", DnsRecordType.A, 4096)
                            .values())
                    .hasSize(200);
            assertThat(client.queryWithEdns("tasks.large.", DnsRecordType.A, 1232)
                            .truncated())
                    .isTrue();
        } finally {
            for (var connection : connections) {
                connection.close();
            }
        }
    }

    @Test
    void pendingQueriesOfOneStackDoNotFailThoseOfAnother() throws Exception {
        restart(Duration.ofSeconds(30), 1);
        try (var silent = FakeResolver.silent(upstream(FIRST));
                DatagramSocket greedy = from(SHOP_CLIENT).open();
                DatagramSocket other = from(BLOG_CLIENT).open()) {
            DnsClient.send(greedy, DnsClient.query(1, "a.example.", DnsRecordType.A, 0));
            assertThat(silent.requested().take()).isNotEmpty();
            assertThat(from(SHOP_CLIENT).query("b.example.", DnsRecordType.A).code())
                    .isEqualTo(2);

            DnsClient.send(other, DnsClient.query(2, "c.example.", DnsRecordType.A, 0));

            assertThat(silent.requested().take())
                    .as("the other stack's query is forwarded")
                    .isNotEmpty();
        }
    }

    @Test
    void bytesThatAreNoQueryHurtNothing() throws IOException {
        var random = new Random(42);
        DnsClient client = from(BLOG_CLIENT);
        try (DatagramSocket socket = client.open()) {
            for (int i = 0; i < 200; i++) {
                var noise = new byte[random.nextInt(64)];
                random.nextBytes(noise);
                if (noise.length > 2) {
                    // The header marks it as a response, so the server must ignore it.
                    noise[2] |= (byte) 0x80;
                }
                DnsClient.send(socket, noise);
            }
            DnsClient.send(socket, DnsClient.query(7, "web.", DnsRecordType.A, 0));
            assertThat(DnsClient.decode(DnsClient.receive(socket)).values()).containsExactly("10.1.0.77");
        }
    }

    @Test
    void aQueryThatCannotBeReadIsAFormatError() throws IOException {
        byte[] query = DnsClient.query(7, "web.", DnsRecordType.A, 0);
        byte[] cut = Arrays.copyOf(query, query.length - 3);
        assertThat(from(BLOG_CLIENT).exchange(cut)).startsWith(0, 7, 0x81, 0x01).hasSize(12);
    }

    @Test
    void theHostsResponseArrivesUnchanged() throws IOException {
        try (var upstream = FakeResolver.overUdp(upstream(FIRST), query -> List.of(mailResponse(query)))) {
            byte[] query = DnsClient.query(0x1234, "example.org.", DnsRecordType.MX, 0);
            assertThat(from(SHOP_CLIENT).exchange(query)).isEqualTo(mailResponse(query));
            assertThat(upstream.requested()).hasSize(1);
        }
    }

    /** An MX record whose name points back into the message. */
    private static byte[] mailResponse(byte[] query) {
        byte[] response = FakeResolver.bare(Arrays.copyOf(query, query.length + 18), 0x8180);
        byte[] record = {(byte) 0xC0, 12, 0, 15, 0, 1, 0, 0, 0, 60, 0, 6, 0, 10, 1, 'm', (byte) 0xC0, 12};
        System.arraycopy(record, 0, response, query.length, record.length);
        response[7] = 1;
        return response;
    }

    @Test
    void aSilentResolverIsFollowedByTheNextAndThenQueriedLast() throws IOException {
        restart(Duration.ofSeconds(3), 16);
        try (var silent = FakeResolver.silent(upstream(FIRST));
                var second = FakeResolver.saying(upstream(SECOND), "9.9.9.9")) {
            assertThat(from(UNKNOWN).query("example.org.", DnsRecordType.A).values())
                    .containsExactly("9.9.9.9");
            assertThat(from(UNKNOWN).query("example.org.", DnsRecordType.A).values())
                    .containsExactly("9.9.9.9");
            assertThat(silent.requested()).hasSize(1);
            assertThat(second.requested()).hasSize(2);
        }
    }

    @Test
    void aResolverThatIsNotThereIsFollowedByTheNextAtOnce() throws IOException {
        try (var second = FakeResolver.saying(upstream(SECOND), "9.9.9.9")) {
            // With a 30 s timeout, the response arrives in time only if the kernel's "unreachable" error triggers the
            // fallback.
            assertThat(from(UNKNOWN).query("example.org.", DnsRecordType.A).values())
                    .containsExactly("9.9.9.9");
            assertThat(second.requested()).hasSize(1);
        }
    }

    @Test
    void aResolverThatRefusesIsFollowedByTheNextAtOnce() throws IOException {
        try (var refusing = FakeResolver.overUdp(upstream(FIRST), query -> List.of(FakeResolver.bare(query, 0x8185)));
                var second = FakeResolver.saying(upstream(SECOND), "9.9.9.9")) {
            assertThat(from(UNKNOWN).query("example.org.", DnsRecordType.A).values())
                    .containsExactly("9.9.9.9");
            assertThat(refusing.requested()).hasSize(1);
            assertThat(second.requested()).hasSize(1);
        }
    }

    @Test
    void aResponseToAnotherQueryIsNotTakenForOurs() throws IOException {
        try (var upstream = FakeResolver.overUdp(upstream(FIRST), query -> {
            byte[] wrongId = FakeResolver.addressResponse(query, "6.6.6.6");
            wrongId[1]++;
            byte[] wrongName = FakeResolver.addressResponse(query, "6.6.6.7");
            wrongName[14]++;
            return List.of(wrongId, wrongName, FakeResolver.addressResponse(query, "9.9.9.9"));
        })) {
            assertThat(from(UNKNOWN).query("example.org.", DnsRecordType.A).values())
                    .containsExactly("9.9.9.9");
            assertThat(upstream.requested()).hasSize(1);
        }
    }

    @Test
    void whatAResolverCutShortIsFetchedWholeForAClientOnTcp() throws IOException {
        try (var upstream = new FakeResolver(
                upstream(FIRST),
                query -> List.of(FakeResolver.bare(query, 0x8380)),
                query -> FakeResolver.addressResponse(query, "9.9.9.9"))) {
            assertThat(from(UNKNOWN).query("example.org.", DnsRecordType.A).truncated())
                    .isTrue();
            assertThat(from(UNKNOWN)
                            .queryOverTcp("example.org.", DnsRecordType.A)
                            .values())
                    .containsExactly("9.9.9.9");
            assertThat(upstream.requested()).hasSize(2);
        }
    }

    @Test
    void withoutAResolverTheResponseIsAFailureAtOnce() throws IOException {
        Files.delete(directory.resolve("resolv.conf"));
        restart(Duration.ofSeconds(30), 16);
        assertThat(from(UNKNOWN).query("example.org.", DnsRecordType.A).code()).isEqualTo(2);
        resolvers(GATEWAY);
        restart(Duration.ofSeconds(30), 16);
        assertThat(from(UNKNOWN).query("example.org.", DnsRecordType.A).code())
                .as("forwarding to the server itself would loop forever")
                .isEqualTo(2);
    }

    @Test
    void queriesBeyondTheLimitFailAtOnceWhileTheOthersWait() throws Exception {
        restart(Duration.ofSeconds(30), 2);
        try (var silent = FakeResolver.silent(upstream(FIRST));
                DatagramSocket waiting = from(UNKNOWN).open()) {
            DnsClient.send(waiting, DnsClient.query(1, "a.example.", DnsRecordType.A, 0));
            DnsClient.send(waiting, DnsClient.query(2, "b.example.", DnsRecordType.A, 0));
            assertThat(silent.requested().take()).isNotEmpty();
            assertThat(silent.requested().take()).isNotEmpty();
            assertThat(from(UNKNOWN).query("c.example.", DnsRecordType.A).code())
                    .isEqualTo(2);
            assertThat(silent.requested()).isEmpty();
        }
    }

    @Test
    void oneTasksSlowQueriesDoNotFailThoseOfAnotherTaskInItsStack() throws Exception {
        restart(Duration.ofMinutes(5), 2);
        server.use(new DnsTable(
                Map.of(
                        SHOP_CLIENT,
                                new Client(List.of(), Optional.of("shop"), new ExternalDns.Servers(List.of(FIRST))),
                        BLOG_CLIENT,
                                new Client(List.of(), Optional.of("shop"), new ExternalDns.Servers(List.of(SECOND)))),
                Map.of()));
        try (var silent = FakeResolver.silent(upstream(FIRST));
                var _ = FakeResolver.saying(upstream(SECOND), "2.2.2.2");
                DatagramSocket waiting = from(SHOP_CLIENT).open()) {
            for (int id = 1; id <= 2; id++) {
                DnsClient.send(waiting, DnsClient.query(id, "slow.example.", DnsRecordType.A, 0));
                assertThat(silent.requested().take()).isNotEmpty();
            }
            assertThat(from(BLOG_CLIENT).query("example.org.", DnsRecordType.A).values())
                    .containsExactly("2.2.2.2");
        }
    }

    @Test
    void aContainerQueriesTheServersOfItsServiceOrNothing() throws IOException {
        server.use(new DnsTable(
                Map.of(
                        SHOP_CLIENT, new Client(List.of(), Optional.empty(), new ExternalDns.Servers(List.of(SECOND))),
                        BLOG_CLIENT, new Client(List.of(), Optional.empty(), new ExternalDns.NoResolver())),
                Map.of()));
        try (var first = FakeResolver.saying(upstream(FIRST), "1.1.1.1");
                var second = FakeResolver.saying(upstream(SECOND), "2.2.2.2")) {
            assertThat(from(SHOP_CLIENT).query("example.org.", DnsRecordType.A).values())
                    .containsExactly("2.2.2.2");
            assertThat(from(BLOG_CLIENT).query("example.org.", DnsRecordType.A).code())
                    .isEqualTo(5);
            assertThat(first.requested()).isEmpty();
            assertThat(second.requested()).hasSize(1);
        }
    }

    @Test
    void addressesComeAndGoAndOneThatDoesNotExistIsReportedAndCostsTheOthersNothing() throws IOException {
        var missing = InetAddress.ofLiteral("192.0.2.1");
        var failures = server.listenOn(Set.of(GATEWAY, OTHER_GATEWAY, missing));
        assertThat(failures).extracting(DnsServer.ListenFailure::address).containsExactly(missing);
        assertThat(server.listening()).containsExactlyInAnyOrder(GATEWAY, OTHER_GATEWAY);
        var other = new DnsClient(BLOG_CLIENT, new InetSocketAddress(OTHER_GATEWAY, port));
        assertThat(other.query("web.", DnsRecordType.A).values()).containsExactly("10.1.0.77");

        assertThat(server.listenOn(Set.of(OTHER_GATEWAY))).isEmpty();
        try (var taken = new ServerSocket(port, 1, GATEWAY)) {
            assertThat(server.listenOn(Set.of(GATEWAY, OTHER_GATEWAY)))
                    .singleElement()
                    .satisfies(failure -> assertThat(failure.reason()).contains("tcp port " + taken.getLocalPort()));
        }
        assertThat(server.listenOn(Set.of(GATEWAY, OTHER_GATEWAY))).isEmpty();
        assertThat(from(BLOG_CLIENT).query("web.", DnsRecordType.A).values()).containsExactly("10.1.0.77");
    }

    private DnsClient from(InetAddress client) {
        return new DnsClient(client, new InetSocketAddress(GATEWAY, port));
    }

    private InetSocketAddress upstream(InetAddress address) {
        return new InetSocketAddress(address, upstreamPort);
    }

    private void resolvers(InetAddress... addresses) throws IOException {
        var text = new StringBuilder("search example.org\n");
        for (InetAddress address : addresses) {
            text.append("nameserver ").append(address.getHostAddress()).append('\n');
        }
        Files.writeString(directory.resolve("resolv.conf"), text);
    }
}
