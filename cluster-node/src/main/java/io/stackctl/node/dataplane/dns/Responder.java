package io.stackctl.node.dataplane.dns;

import io.netty.channel.EventLoop;
import java.net.InetAddress;
import java.util.Optional;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;

/** Responds to a client's query, either from the cluster's own records or by forwarding it upstream. */
final class Responder {
    private static final int MAX_TCP_RESPONSE_BYTES = 0xFFFF;

    private final Upstream upstream;
    private final LongAdder resolvedLocally = new LongAdder();
    private final LongAdder forwarded = new LongAdder();
    /** Empty just after the daemon starts. Queries then get no response, so clients retry. */
    private volatile Optional<NameResolver> names = Optional.empty();

    Responder(Upstream upstream) {
        this.upstream = upstream;
    }

    void use(NameResolver names) {
        this.names = Optional.of(names);
    }

    /** Returns the key for the client's share of the query and connection limits: its stack, or else its service. */
    String fairShareKey(InetAddress client) {
        return names.map(resolver -> resolver.fairShareKey(client)).orElse("");
    }

    /** Returns the number of queries for names in the cluster. */
    long resolvedLocally() {
        return resolvedLocally.sum();
    }

    /** Returns the number of queries for external names. */
    long forwarded() {
        return forwarded.sum();
    }

    /** Handles a UDP query. Sends at most one response, within the size that the client accepts. */
    void handleUdp(InetAddress client, byte[] message, EventLoop loop, Consumer<byte[]> response) {
        respond(client, message, false, loop, response);
    }

    /** Handles a TCP query. Sends at most one response. */
    void handleTcp(InetAddress client, byte[] message, EventLoop loop, Consumer<byte[]> response) {
        respond(client, message, true, loop, response);
    }

    private void respond(InetAddress client, byte[] message, boolean tcp, EventLoop loop, Consumer<byte[]> response) {
        switch (Query.read(message)) {
            case Query query -> names.ifPresent(resolver -> respond(client, query, resolver, tcp, loop, response));
            case Received.Malformed malformed -> response.accept(Messages.headerOnly(malformed));
            case Received.Ignored() -> {
                // The sender expects no response.
            }
        }
    }

    private void respond(
            InetAddress client,
            Query query,
            NameResolver resolver,
            boolean tcp,
            EventLoop loop,
            Consumer<byte[]> response) {
        int maxBytes = tcp ? MAX_TCP_RESPONSE_BYTES : query.udpResponseBytes(DnsLimits.MAX_UDP_RESPONSE_BYTES);
        var found = resolver.find(client, query.question());
        (found instanceof NameResolver.Result.Unknown ? forwarded : resolvedLocally).increment();
        switch (found) {
            case NameResolver.Result.Addresses(var addresses) ->
                response.accept(Messages.addresses(query, addresses, maxBytes));
            case NameResolver.Result.HostName(var name) -> response.accept(Messages.hostName(query, name, maxBytes));
            case NameResolver.Result.Unknown() ->
                // A UDP client is told to retry over TCP, so fetching the complete response for it would be wasted.
                upstream.forward(
                        resolver.fairShareKey(client),
                        client,
                        query,
                        resolver.externalDns(client),
                        tcp,
                        loop,
                        reply -> response.accept(reply.length <= maxBytes ? reply : Messages.truncated(query)));
        }
    }
}
