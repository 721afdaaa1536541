package io.stackctl.node.dataplane.dns;

import io.netty.channel.EventLoop;
import java.net.InetAddress;
import java.util.Optional;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;

/** Responds to a client's query, either from our names or by forwarding it upstream. */
final class Responder {
    private static final int TCP_RESPONSE_BYTES = 0xFFFF;

    private final Upstream upstream;
    private final LongAdder resolvedLocally = new LongAdder();
    private final LongAdder passedOn = new LongAdder();
    /** Empty just after the daemon starts. Queries then get no response, so clients retry. */
    private volatile Optional<NameResolver> names = Optional.empty();

    Responder(Upstream upstream) {
        this.upstream = upstream;
    }

    void use(NameResolver names) {
        this.names = Optional.of(names);
    }

    /** The name under which a client counts against shared limits. */
    String stack(InetAddress client) {
        return names.map(known -> known.stack(client)).orElse("");
    }

    /** Returns the number of queries for our names. */
    long resolvedLocally() {
        return resolvedLocally.sum();
    }

    /** Returns the number of queries for external names. */
    long passedOn() {
        return passedOn.sum();
    }

    /** Handles a UDP query. Sends at most one response, within the size that the client accepts. */
    void overUdp(InetAddress client, byte[] message, EventLoop loop, Consumer<byte[]> response) {
        respond(client, message, false, loop, response);
    }

    /** Handles a TCP query. Sends at most one response. */
    void overTcp(InetAddress client, byte[] message, EventLoop loop, Consumer<byte[]> response) {
        respond(client, message, true, loop, response);
    }

    private void respond(InetAddress client, byte[] message, boolean tcp, EventLoop loop, Consumer<byte[]> response) {
        switch (Query.read(message)) {
            case Query query -> names.ifPresent(known -> respond(client, query, known, tcp, loop, response));
            case Received.Malformed malformed -> response.accept(Messages.headerOnly(malformed));
            case Received.Noise() -> {
                // The sender expects no response.
            }
        }
    }

    private void respond(
            InetAddress client,
            Query query,
            NameResolver current,
            boolean tcp,
            EventLoop loop,
            Consumer<byte[]> response) {
        int maxBytes = tcp ? TCP_RESPONSE_BYTES : query.udpResponseBytes(DnsLimits.UDP_RESPONSE_BYTES);
        var found = current.find(client, query.question());
        (found instanceof NameResolver.Found.Unknown ? passedOn : resolvedLocally).increment();
        switch (found) {
            case NameResolver.Found.Addresses(var addresses) ->
                response.accept(Messages.addresses(query, addresses, maxBytes));
            case NameResolver.Found.HostName(var name) -> response.accept(Messages.hostName(query, name, maxBytes));
            case NameResolver.Found.Unknown() ->
                // A UDP client is told to retry over TCP, so fetching the complete response for it would be wasted.
                upstream.forward(
                        current.stack(client),
                        query,
                        current.outside(client),
                        tcp,
                        loop,
                        reply -> response.accept(reply.length <= maxBytes ? reply : Messages.truncated(query)));
        }
    }
}
