package io.stackctl.benchmark;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.stackctl.e2e.LabCluster;
import io.stackctl.fixtures.Await;
import io.stackctl.fixtures.lab.Host;
import io.stackctl.fixtures.lab.Lab;
import io.stackctl.fixtures.lab.NetworkThread;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;

/** Requests the page of {@link ShopFiles} through every node, without retries. A request succeeds only if it reaches the database. */
final class ShopClient implements AutoCloseable {
    private static final Duration PAUSE = Duration.ofMillis(100);
    private static final int TIMEOUT_MILLIS = 2000;
    private static final int STEADY_REQUESTS = 5;

    private final AtomicInteger sent = new AtomicInteger();
    private final AtomicInteger failed = new AtomicInteger();
    private final Map<Host, Integer> consecutiveSuccesses = new ConcurrentHashMap<>();
    private volatile boolean closed;

    record Counts(int sent, int failed) {}

    ShopClient(Lab lab) {
        for (var host : lab.hosts()) {
            consecutiveSuccesses.put(host, 0);
            Thread.startVirtualThread(() -> NetworkThread.run(lab.fabric().network(), () -> requestThrough(host)));
        }
    }

    /** Waits until the site responds through every node, and returns the counts since the previous call. */
    Counts countOnceSteady() {
        consecutiveSuccesses.replaceAll((_, _) -> 0);
        Await.until(
                "the site responds through every node",
                LabCluster.LIMIT,
                () -> consecutiveSuccesses.values().stream().allMatch(count -> count >= STEADY_REQUESTS));
        return new Counts(sent.getAndSet(0), failed.getAndSet(0));
    }

    private void requestThrough(Host host) {
        while (!closed) {
            boolean succeeded = succeeds(host);
            sent.incrementAndGet();
            failed.addAndGet(succeeded ? 0 : 1);
            consecutiveSuccesses.compute(host, (_, count) -> succeeded ? count + 1 : 0);
            LockSupport.parkNanos(PAUSE.toNanos());
        }
    }

    private static boolean succeeds(Host host) {
        try (var socket = new Socket()) {
            socket.setSoTimeout(TIMEOUT_MILLIS);
            socket.connect(new InetSocketAddress(host.address(), ShopFiles.PORT), TIMEOUT_MILLIS);
            socket.getOutputStream().write("GET / HTTP/1.0\r\nHost: shop\r\n\r\n".getBytes(UTF_8));
            return new String(socket.getInputStream().readAllBytes(), UTF_8).contains("counted by redis");
        } catch (IOException _) {
            return false;
        }
    }

    @Override
    public void close() {
        closed = true;
    }
}
