package io.stackctl.node.agent.probe;

import io.stackctl.node.probe.ProbeLimits;
import io.stackctl.wire.retry.Deadline;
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
    private static final int HEADER_BYTES = 28;

    /** The granularity of the path MTU search in bytes. The MTUs that hosting providers use are multiples of it. */
    private static final int MTU_STEP_BYTES = 10;

    private static final int SIZES_PER_ROUND = 24;
    private static final int SMALL_PACKET_BYTES = 100;

    private final InetAddress localAddress;
    private final byte[] token;
    private final int mtu;

    /** {@code mtu} is the MTU of the interface that has the node's own address. */
    NetworkPathProbe(InetAddress localAddress, byte[] token, int mtu) {
        this.localAddress = localAddress;
        this.token = token;
        this.mtu = Math.min(mtu, ProbeLimits.MAX_PACKET_BYTES);
    }

    /** Returns the size, including headers, of the largest packet that was echoed; 0 if even small packets are lost. */
    int pathMtu(InetSocketAddress target) {
        try (var socket = new DatagramSocket(new InetSocketAddress(localAddress, 0))) {
            socket.connect(target);
            if (largestEchoed(socket, List.of(SMALL_PACKET_BYTES)) == 0) {
                return 0;
            }
            if (largestEchoed(socket, List.of(mtu)) == mtu) {
                return mtu;
            }
            return searchMtu(socket, SMALL_PACKET_BYTES, mtu);
        } catch (IOException unusable) {
            return 0;
        }
    }

    /**
     * Finds the path MTU by narrowing the range of packet sizes in rounds. With an interface MTU of 9000 and a path MTU
     * of 1500, a linear search would take 30 seconds.
     */
    private int searchMtu(DatagramSocket socket, int passingSize, int failingSize) throws IOException {
        int largest = passingSize;
        int smallestLost = failingSize;
        var sizes = sizes(largest, smallestLost);
        while (!sizes.isEmpty()) {
            int passed = largestEchoed(socket, sizes);
            var lost = sizes.stream().filter(size -> size > passed).toList();
            largest = Math.max(largest, passed);
            smallestLost = lost.isEmpty() ? smallestLost : lost.getLast();
            sizes = sizes(largest, smallestLost);
        }
        return largest;
    }

    /** Returns evenly spaced sizes between the bounds, or all sizes if there are few, largest first. */
    private static List<Integer> sizes(int passingSize, int failingSize) {
        int first = passingSize / MTU_STEP_BYTES + 1;
        int last = (failingSize - 1) / MTU_STEP_BYTES;
        int distance = Math.max(1, Math.ceilDiv(last - first + 1, SIZES_PER_ROUND));
        return IntStream.iterate(last, step -> step >= first, step -> step - distance)
                .mapToObj(step -> step * MTU_STEP_BYTES)
                .toList();
    }

    /** Returns the largest size that was echoed, or 0. {@code sizes} is in descending order. */
    private int largestEchoed(DatagramSocket socket, List<Integer> sizes) throws IOException {
        int largest = 0;
        for (int round = 0; round < ProbeLimits.DATAGRAM_ATTEMPTS && largest == 0; round++) {
            for (int size : sizes) {
                send(socket, size - HEADER_BYTES);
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
        var deadline = Deadline.after(ProbeLimits.DATAGRAM_TIMEOUT);
        var packet = new DatagramPacket(new byte[ProbeLimits.MAX_PACKET_BYTES], ProbeLimits.MAX_PACKET_BYTES);
        while (largest < expected) {
            long remaining = deadline.remaining().toMillis();
            if (remaining <= 0) {
                break;
            }
            socket.setSoTimeout((int) remaining);
            try {
                packet.setLength(ProbeLimits.MAX_PACKET_BYTES);
                socket.receive(packet);
                largest = Math.max(largest, packet.getLength() + HEADER_BYTES);
            } catch (SocketTimeoutException timedOut) {
                break;
            }
        }
        return largest;
    }

    /** Sends bulk data over TCP and reads the echo. Returns the error, or an empty string on success. */
    String probeTcp(InetSocketAddress target) {
        var socket = new Socket();
        var result = new CompletableFuture<String>();
        Thread.startVirtualThread(() -> result.complete(exchange(socket, target)));
        return result.completeOnTimeout(
                        "the data transfer timed out",
                        ProbeLimits.CONNECT_TIMEOUT
                                .plus(ProbeLimits.STREAM_TIMEOUT)
                                .toMillis(),
                        TimeUnit.MILLISECONDS)
                .thenApply(message -> {
                    close(socket);
                    return message;
                })
                .join();
    }

    private String exchange(Socket socket, InetSocketAddress target) {
        try {
            socket.bind(new InetSocketAddress(localAddress, 0));
            socket.connect(target, (int) ProbeLimits.CONNECT_TIMEOUT.toMillis());
        } catch (IOException failure) {
            return "cannot connect: " + failure.getMessage();
        }
        try {
            socket.setSoTimeout((int) ProbeLimits.STREAM_TIMEOUT.toMillis());
            socket.getOutputStream().write(token);
            socket.getOutputStream().write(new byte[ProbeLimits.STREAM_BYTES]);
            int received = socket.getInputStream().readNBytes(ProbeLimits.STREAM_BYTES).length;
            return received == ProbeLimits.STREAM_BYTES ? "" : "the connection closed after " + received + " bytes";
        } catch (SocketTimeoutException timedOut) {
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
