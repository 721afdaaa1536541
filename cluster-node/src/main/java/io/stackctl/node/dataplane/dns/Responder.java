package io.stackctl.node.dataplane.dns;

import io.netty.channel.EventLoop;
import java.net.InetAddress;
import java.util.Optional;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;

/** Responds to a client's query, either from our names or by forwarding it upstream. */
final class Responder {
    private static final int TCP_ANSWER_BYTES = 0xFFFF;

    private final Upstream upstream;
    private final LongAdder answered = new LongAdder();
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
    long answered() {
        return answered.sum();
    }

    /** Returns the number of queries for external names. */
    long passedOn() {
        return passedOn.sum();
    }

    /** Handles a UDP query. Sends at most one response, within the size that the client accepts. */
    void overUdp(InetAddress client, byte[] message, EventLoop loop, Consumer<byte[]> answer) {
        respond(client, message, false, loop, answer);
    }

    /** Handles a TCP query. Sends at most one response. */
    void overTcp(InetAddress client, byte[] message, EventLoop loop, Consumer<byte[]> answer) {
        respond(client, message, true, loop, answer);
    }

    private void respond(InetAddress client, byte[] message, boolean tcp, EventLoop loop, Consumer<byte[]> answer) {
        switch (Query.read(message)) {
            case Query query -> names.ifPresent(known -> respond(client, query, known, tcp, loop, answer));
            case Received.Unanswerable unanswerable -> answer.accept(Messages.headerOnly(unanswerable));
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
            Consumer<byte[]> answer) {
        int maxBytes = tcp ? TCP_ANSWER_BYTES : query.udpAnswerBytes(DnsLimits.UDP_ANSWER_BYTES);
        var found = current.find(client, query.question());
        (found instanceof NameResolver.Found.Unknown ? passedOn : answered).increment();
        switch (found) {
            case NameResolver.Found.Addresses(var addresses) ->
                answer.accept(Messages.addresses(query, addresses, maxBytes));
            case NameResolver.Found.HostName(var name) -> answer.accept(Messages.hostName(query, name, maxBytes));
            case NameResolver.Found.Unknown() ->
                // A UDP client is told to retry over TCP, so fetching the complete response for it would be wasted.
                upstream.ask(
                        current.stack(client),
                        query,
                        current.outside(client),
                        tcp,
                        loop,
                        reply -> answer.accept(reply.length <= maxBytes ? reply : Messages.truncated(query)));
        }
    }
}
