package io.stackctl.node.dataplane.dns;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.handler.codec.dns.DnsRecordType;
import io.stackctl.node.dataplane.dns.DnsTable.Client;
import io.stackctl.node.dataplane.dns.DnsTable.Zone;
import io.stackctl.node.io.EventLoops;
import java.net.InetAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ResponderTest {
    private static final InetAddress CLIENT = InetAddress.ofLiteral("127.0.0.21");

    /** The host's resolvers do not know cluster names, and a program that gets their negative response gives up. */
    @Test
    void aClientThatQueriesBeforeAnyNameIsKnownGetsNothingAndNoUpstreamIsQueried() {
        try (var loops = EventLoops.start(1)) {
            var responder = new Responder(new Upstream(loops, DnsSettings.standard(Path.of("no-resolvers")), List::of));
            var responses = new ArrayList<byte[]>();
            byte[] query = DnsClient.query(7, "web.", DnsRecordType.A, 0);

            responder.handleUdp(CLIENT, query, loops.group().next(), responses::add);
            assertThat(responses).isEmpty();
            assertThat(responder.forwarded()).isZero();

            var addresses = List.of(InetAddress.ofLiteral("10.1.0.1"));
            responder.use(new NameResolver(new DnsTable(
                    Map.of(CLIENT, Client.onNetworks(List.of("shop"))),
                    Map.of("shop", new Zone(Map.of("web", addresses), Map.of(), Map.of())))));
            responder.handleUdp(CLIENT, query, loops.group().next(), responses::add);
            assertThat(responses).hasSize(1);
        }
    }
}
