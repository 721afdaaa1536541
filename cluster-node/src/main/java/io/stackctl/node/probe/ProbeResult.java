package io.stackctl.node.probe;

import io.stackctl.node.trust.PeerAddress;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/** The result of probing a node's port. */
public enum ProbeResult {
    /** The host is up, but the daemon is not running. */
    REFUSED,
    /** A process is listening, but it may still be starting or be hung. */
    OPENED,
    /** The host is unreachable. */
    SILENCE;

    /** Opens a TCP connection and closes it without sending anything. */
    public static ProbeResult probe(PeerAddress address) {
        try (var socket = new Socket()) {
            socket.connect(new InetSocketAddress(address.host(), address.port()), (int)
                    ProbeLimits.NODE_PORT_TIMEOUT.toMillis());
            return OPENED;
        } catch (ConnectException e) {
            return String.valueOf(e.getMessage()).contains("refused") ? REFUSED : SILENCE;
        } catch (IOException e) {
            return SILENCE;
        }
    }

    /**
     * Probes all addresses in parallel and returns those that accept a connection, in their original order. Returns
     * none if the thread is interrupted. Dialing a powered-off manager takes seconds, so a node that dialed two of them
     * in sequence would be marked down before it found the surviving manager.
     */
    public static List<PeerAddress> reachable(List<PeerAddress> addresses) {
        var threads = Executors.newVirtualThreadPerTaskExecutor();
        try {
            var calls = addresses.stream()
                    .<Callable<ProbeResult>>map(address -> () -> probe(address))
                    .toList();
            var results = threads.invokeAll(calls, ProbeLimits.NODE_PORT_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
            return IntStream.range(0, addresses.size())
                    .filter(index -> results.get(index).state() == Future.State.SUCCESS
                            && results.get(index).resultNow() == OPENED)
                    .mapToObj(addresses::get)
                    .toList();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return List.of();
        } finally {
            // Not try-with-resources, because the executor's close() would block on a hanging DNS lookup.
            threads.shutdownNow();
        }
    }
}
