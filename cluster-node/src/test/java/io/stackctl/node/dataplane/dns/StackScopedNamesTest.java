package io.stackctl.node.dataplane.dns;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.handler.codec.dns.DnsRecordType;
import io.stackctl.node.dataplane.dns.DnsTable.Client;
import io.stackctl.node.dataplane.dns.DnsTable.ExternalDns;
import io.stackctl.node.dataplane.dns.DnsTable.Zone;
import java.net.InetAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Two stacks on one network, each of which has a service {@code db}. */
class StackScopedNamesTest {
    private static final InetAddress SHOP = address(201);
    private static final InetAddress BLOG = address(202);
    private static final InetAddress LONE = address(203);

    private final NameResolver names = new NameResolver(new DnsTable(
            Map.of(
                    SHOP,
                    client("shop", "shared", "own"),
                    BLOG,
                    client("blog", "shared"),
                    LONE,
                    Client.onNetworks(List.of("shared"))),
            Map.of(
                    "shared",
                    new Zone(
                            Map.of(
                                    "db", List.of(address(1), address(2)),
                                    "idle", List.of(address(3)),
                                    "cache", List.of(address(4))),
                            Map.of(
                                    "blog", Map.of("db", List.of(address(1)), "idle", List.of()),
                                    "mail", Map.of("db", List.of(address(2)), "idle", List.of(address(3)))),
                            Map.of()),
                    "own",
                    new Zone(Map.of("db", List.of(address(9))), Map.of(), Map.of()))));

    @Test
    void aTaskMeansTheServiceOfItsOwnStack() {
        assertThat(found(BLOG, "db")).containsExactly(address(1));
    }

    @Test
    void alsoWhereThatIsOnAnotherNetwork() {
        assertThat(found(SHOP, "db")).containsExactly(address(9));
    }

    @Test
    void alsoWhileNothingServesThere() {
        assertThat(found(BLOG, "idle")).isEmpty();
    }

    @Test
    void whatItsStackDoesNotHaveItFindsInTheOthers() {
        assertThat(found(BLOG, "cache")).containsExactly(address(4));
    }

    @Test
    void aTaskOfNoStackFindsThemAll() {
        assertThat(found(LONE, "db")).containsExactlyInAnyOrder(address(1), address(2));
    }

    @Test
    void aNetworkSuffixSelectsThatNetwork() {
        assertThat(found(SHOP, "db.own")).containsExactly(address(9));
        assertThat(found(SHOP, "db.shared")).containsExactlyInAnyOrder(address(1), address(2));
        assertThat(found(BLOG, "db.shared")).containsExactly(address(1));
    }

    @Test
    void theSuffixOfAnotherNetworkIsUnknown() {
        assertThat(names.find(BLOG, new Question("db.own", DnsRecordType.A.intValue(), Query.CLASS_IN, 0)))
                .isEqualTo(new NameResolver.Result.Unknown());
    }

    private static InetAddress address(int last) {
        return InetAddress.ofLiteral("10.1.0." + last);
    }

    private static Client client(String stack, String... networks) {
        return new Client(List.of(networks), Optional.of(stack), new ExternalDns.HostResolvers());
    }

    private List<InetAddress> found(InetAddress client, String name) {
        var query = new Question(name, DnsRecordType.A.intValue(), Query.CLASS_IN, 0);
        return ((NameResolver.Result.Addresses) names.find(client, query)).addresses();
    }
}
