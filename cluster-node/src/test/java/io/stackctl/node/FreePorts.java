package io.stackctl.node;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.BindException;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.stream.IntStream;

/**
 * Finds ports for tests that are free for UDP and TCP on all addresses, and below the ephemeral range. Several test
 * processes run at once, and probing a port briefly occupies it, so each process uses its own blocks. The class with
 * the same name in {@code test-support} checks only TCP, and uses another range.
 */
public final class FreePorts {
    private static final int FIRST = 10_000;
    private static final int BLOCK = 200;
    private static final int BLOCKS = 40;

    /** A socket on a block's first port reserves the block until this process exits. */
    private static final List<DatagramSocket> CLAIMS = new ArrayList<>();

    private static final Queue<Integer> OURS = new ArrayDeque<>();

    private FreePorts() {}

    public static synchronized int next() {
        try {
            while (true) {
                if (OURS.isEmpty()) {
                    claimBlock();
                }
                int port = OURS.remove();
                if (isFree(port)) {
                    return port;
                }
            }
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    private static void claimBlock() throws IOException {
        for (int block = FIRST; block < FIRST + BLOCKS * BLOCK; block += BLOCK) {
            if (claim(block)) {
                IntStream.range(block + 1, block + BLOCK).forEach(OURS::add);
                return;
            }
        }
        throw new IllegalStateException("all ports from " + FIRST + " upward are in use");
    }

    private static boolean claim(int block) throws IOException {
        try {
            CLAIMS.add(new DatagramSocket(block));
            return true;
        } catch (BindException _) {
            return false;
        }
    }

    private static boolean isFree(int port) throws IOException {
        try (var udp = new DatagramSocket(port);
                var tcp = new Socket()) {
            tcp.setReuseAddress(true);
            tcp.bind(new InetSocketAddress(port));
            return udp.isBound() && tcp.isBound();
        } catch (BindException _) {
            return false;
        }
    }
}
