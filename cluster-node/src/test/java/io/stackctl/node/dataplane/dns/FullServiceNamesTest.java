package io.stackctl.node.dataplane.dns;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.handler.codec.dns.DnsRecordType;
import io.stackctl.cluster.TaskKey;
import io.stackctl.node.dataplane.dns.DnsTable.Client;
import io.stackctl.node.dataplane.dns.DnsTable.ExternalDns;
import io.stackctl.node.dataplane.dns.DnsTable.Zone;
import java.net.InetAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A client's first network has aliases that are the full names of services on its second network. */
class FullServiceNamesTest {
    private static final InetAddress CLIENT = InetAddress.ofLiteral("10.1.0.2");
    private static final List<InetAddress> ALIAS = List.of(InetAddress.ofLiteral("10.1.0.3"));
    private static final List<InetAddress> SERVICE = List.of(InetAddress.ofLiteral("10.2.0.3"));

    private record WithServices(DnsTable table) implements Directory {
        @Override
        public boolean hasService(String network, String name) {
            return network.equals("second") && List.of("blog_web", "db").contains(name);
        }

        @Override
        public Optional<Client> client(InetAddress client) {
            return table.client(client);
        }

        @Override
        public Optional<List<InetAddress>> addresses(
                String network, String name, Optional<String> stack, Optional<TaskKey> client) {
            return table.addresses(network, name, stack, client);
        }

        @Override
        public List<String> domains(String network) {
            return table.domains(network);
        }

        @Override
        public Optional<String> reverseLookup(String network, InetAddress address) {
            return table.reverseLookup(network, address);
        }
    }

    private static NameResolver.Result find(Optional<String> stack, String name) {
        var client = new Client(List.of("first", "second"), stack, new ExternalDns.HostResolvers());
        var first = Map.of("blog_web", ALIAS, "tasks.blog_web", ALIAS, "blog_web.second", ALIAS, "db", ALIAS);
        var second = Map.of("blog_web", SERVICE, "tasks.blog_web", SERVICE, "db", SERVICE);
        var table = new DnsTable(
                Map.of(CLIENT, client),
                Map.of("first", new Zone(first, Map.of(), Map.of()), "second", new Zone(second, Map.of(), Map.of())));
        return new NameResolver(new WithServices(table))
                .find(CLIENT, new Question(name, DnsRecordType.A.intValue(), Query.CLASS_IN, 0));
    }

    @Test
    void theServiceWinsInEveryFormOfItsName() {
        for (var name : List.of("blog_web", "tasks.blog_web", "blog_web.second")) {
            assertThat(find(Optional.of("shop"), name)).as(name).isEqualTo(new NameResolver.Result.Addresses(SERVICE));
        }
        assertThat(find(Optional.empty(), "db")).isEqualTo(new NameResolver.Result.Addresses(SERVICE));
    }

    @Test
    void aStandaloneServiceDoesNotTakeAShortNameOfTheClientsStack() {
        assertThat(find(Optional.of("shop"), "db")).isEqualTo(new NameResolver.Result.Addresses(ALIAS));
    }
}
