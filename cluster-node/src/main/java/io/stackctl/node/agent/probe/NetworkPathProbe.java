package io.stackctl.node.agent.probe;

import io.stackctl.node.probe.ProbeLimits;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/** Probes one network path through the tunnel with small packets, MTU-sized packets and a TCP connection. */
final class NetworkPathProbe {
    /** The size of the IPv4 and UDP headers. */
    private static final int HEADERS = 28;

    /** The granularity of the path MTU search, which matches the MTUs that providers use. */
    private static final int STEP = 10;

    private static final int SIZES_AT_ONCE = 24;
    private static final int SMALL = 100;

    private final InetAddress own;
    private final byte[] token;
    private final int mtu;

    /** {@code mtu} is the MTU of the interface that has the node's own address. */
    NetworkPathProbe(InetAddress own, byte[] token, int mtu) {
        this.own = own;
        this.token = token;
        this.mtu = Math.min(mtu, ProbeLimits.PACKET);
    }

    /** Returns the size, including headers, of the largest packet that was echoed; 0 if even small packets are lost. */
    int largest(InetSocketAddress to) {
        try (var socket = new DatagramSocket(new InetSocketAddress(own, 0))) {
            socket.connect(to);
            if (comesBack(socket, List.of(SMALL)) == 0) {
                return 0;
            }
            if (comesBack(socket, List.of(mtu)) == mtu) {
                return mtu;
            }
            return between(socket, SMALL, mtu);
        } catch (IOException unusable) {
            return 0;
        }
    }

    /**
     * Narrows the range in rounds. With an interface MTU of 9000 and a path MTU of 1500, a linear search would take 30
     * seconds.
     */
    private int between(DatagramSocket socket, int passes, int fails) throws IOException {
        int largest = passes;
        int smallestLost = fails;
        var sizes = sizes(largest, smallestLost);
        while (!sizes.isEmpty()) {
            int passed = comesBack(socket, sizes);
            var lost = sizes.stream().filter(size -> size > passed).toList();
            largest = Math.max(largest, passed);
            smallestLost = lost.isEmpty() ? smallestLost : lost.getLast();
            sizes = sizes(largest, smallestLost);
        }
        return largest;
    }

    /** Returns evenly spaced sizes between the bounds, or all sizes if there are few, largest first. */
    private static List<Integer> sizes(int passes, int fails) {
        int first = passes / STEP + 1;
        int last = (fails - 1) / STEP;
        int distance = Math.max(1, Math.ceilDiv(last - first + 1, SIZES_AT_ONCE));
        return IntStream.iterate(last, step -> step >= first, step -> step - distance)
                .mapToObj(step -> step * STEP)
                .toList();
    }

    /** Returns the largest size that was echoed, or 0. {@code sizes} is in descending order. */
    private int comesBack(DatagramSocket socket, List<Integer> sizes) throws IOException {
        int largest = 0;
        for (int round = 0; round < ProbeLimits.DATAGRAM_TRIES && largest == 0; round++) {
            for (int size : sizes) {
                send(socket, size - HEADERS);
            }
            largest = receive(socket, sizes.getFirst());
        }
        return largest;
    }

    private void send(DatagramSocket socket, int bytes) {
        try {
            socket.send(new DatagramPacket(Arrays.copyOf(token, Math.max(token.length, bytes)), bytes));
        } catch (IOException refused) {
            // The kernel already knows that this size fails, or reports an earlier error. Treat the packet as lost.
        }
    }

    private static int receive(DatagramSocket socket, int expected) throws IOException {
        int largest = 0;
        long end = System.nanoTime() + ProbeLimits.DATAGRAM.toNanos();
        var packet = new DatagramPacket(new byte[ProbeLimits.PACKET], ProbeLimits.PACKET);
        while (largest < expected) {
            long left = TimeUnit.NANOSECONDS.toMillis(end - System.nanoTime());
            if (left <= 0) {
                break;
            }
            socket.setSoTimeout((int) left);
            try {
                packet.setLength(ProbeLimits.PACKET);
                socket.receive(packet);
                largest = Math.max(largest, packet.getLength() + HEADERS);
            } catch (SocketTimeoutException silence) {
                break;
            }
        }
        return largest;
    }

    /** Sends bulk data over TCP and reads the echo. Returns the error, or an empty string on success. */
    String stream(InetSocketAddress to) {
        var socket = new Socket();
        var done = new CompletableFuture<String>();
        Thread.startVirtualThread(() -> done.complete(exchange(socket, to)));
        return done.completeOnTimeout(
                        "the data transfer timed out",
                        ProbeLimits.CONNECT.plus(ProbeLimits.STREAM).toMillis(),
                        TimeUnit.MILLISECONDS)
                .thenApply(message -> {
                    close(socket);
                    return message;
                })
                .join();
    }

    private String exchange(Socket socket, InetSocketAddress to) {
        try {
            socket.bind(new InetSocketAddress(own, 0));
            socket.connect(to, (int) ProbeLimits.CONNECT.toMillis());
        } catch (IOException failure) {
            return "cannot connect: " + failure.getMessage();
        }
        try {
            socket.setSoTimeout((int) ProbeLimits.STREAM.toMillis());
            socket.getOutputStream().write(token);
            socket.getOutputStream().write(new byte[ProbeLimits.STREAM_BYTES]);
            int arrived = socket.getInputStream().readNBytes(ProbeLimits.STREAM_BYTES).length;
            return arrived == ProbeLimits.STREAM_BYTES ? "" : "the connection closed after " + arrived + " bytes";
        } catch (SocketTimeoutException silence) {
            return "the data transfer timed out";
        } catch (IOException broken) {
            return "the connection failed: " + broken.getMessage();
        }
    }

    private static void close(Socket socket) {
        try {
            socket.close();
        } catch (IOException _) {
            // The socket is no longer needed.
        }
    }
}
