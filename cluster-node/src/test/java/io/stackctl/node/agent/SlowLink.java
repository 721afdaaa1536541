package io.stackctl.node.agent;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** Relays one connection to a local port and throttles the responses. */
public final class SlowLink implements AutoCloseable {
    private static final int TICK_MILLIS = 50;

    private final ServerSocket responder;
    private final int bytesPerTick;
    private final ScheduledExecutorService ticks =
            Executors.newSingleThreadScheduledExecutor(Thread.ofVirtual().factory());

    public SlowLink(int port, int bytesPerSecond) throws IOException {
        responder = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        bytesPerTick = bytesPerSecond * TICK_MILLIS / 1000;
        Thread.ofVirtual().name("slow-link").start(() -> relay(port));
    }

    public int port() {
        return responder.getLocalPort();
    }

    private void relay(int port) {
        try (var client = responder.accept();
                var server = new Socket(InetAddress.getLoopbackAddress(), port)) {
            var _ = ticks.scheduleAtFixedRate(
                    () -> some(server, client), TICK_MILLIS, TICK_MILLIS, TimeUnit.MILLISECONDS);
            client.getInputStream().transferTo(server.getOutputStream());
        } catch (IOException _) {
            // One side has disconnected.
        }
    }

    private void some(Socket from, Socket to) {
        try {
            int ready = Math.min(from.getInputStream().available(), bytesPerTick);
            to.getOutputStream().write(from.getInputStream().readNBytes(ready));
        } catch (IOException gone) {
            throw new UncheckedIOException(gone);
        }
    }

    @Override
    public void close() throws IOException {
        ticks.shutdownNow();
        responder.close();
    }
}
