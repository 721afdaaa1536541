package io.stackctl.e2e;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.fixtures.Await;
import io.stackctl.fixtures.lab.Lab;
import io.stackctl.fixtures.lab.NetworkThread;
import java.io.BufferedReader;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;

/**
 * Writes numbered records through the routing mesh for as long as a soak test runs, and reads them back. It writes to
 * every port that a service can have, so that a server that outlives its rename also gets writes.
 */
final class SoakClient implements AutoCloseable {
    private static final Duration PACE = Duration.ofMillis(100);
    private static final int TIMEOUT_MILLIS = 3000;
    private static final int WRITES_PER_CONNECTION = 50;

    private final Lab lab;
    private final SoakLedger ledger;
    private final AtomicInteger records = new AtomicInteger();
    private final ReadWriteLock pause = new ReentrantReadWriteLock(true);
    private volatile boolean closed;

    private interface Opener {
        Writer open(Socket socket) throws IOException;
    }

    private interface Writer {
        /** Returns the stores that acknowledged the record. */
        List<String> write(int record) throws IOException;
    }

    private interface Query {
        String run(Socket socket) throws IOException;
    }

    SoakClient(Lab lab, SoakLedger ledger) {
        this.lab = lab;
        this.ledger = ledger;
    }

    void startDatabaseWriters(List<Integer> ports) {
        read(
                ports.getFirst(),
                socket -> new PostgresConnection(socket)
                        .query(
                                "create table if not exists record (id int); create index if not exists record_id on record (id)"));
        ports.forEach(port -> start(port, socket -> {
            var database = new PostgresConnection(socket);
            return record -> {
                database.query("insert into record values (" + record + ")");
                return List.of(SoakStack.DATABASE_VOLUME);
            };
        }));
    }

    void startFileWriters(List<Integer> ports) {
        ports.forEach(port -> start(
                port,
                socket -> record -> request(socket, "put " + record).lines().toList()));
    }

    private void start(int port, Opener opener) {
        Thread.ofVirtual()
                .start(() -> NetworkThread.run(lab.fabric().network(), () -> {
                    while (!closed) {
                        try (var socket = new Socket()) {
                            connect(socket, port);
                            write(opener.open(socket));
                        } catch (IOException _) {
                            // Outages are expected. A write without an acknowledgment may or may not be stored.
                            LockSupport.parkNanos(PACE.toNanos());
                        }
                    }
                }));
    }

    private void write(Writer writer) throws IOException {
        for (int count = 0; count < WRITES_PER_CONNECTION && !closed; count++) {
            pause.readLock().lock();
            try {
                int record = records.incrementAndGet();
                writer.write(record).forEach(store -> ledger.acknowledge(store, record));
            } finally {
                pause.readLock().unlock();
            }
            LockSupport.parkNanos(PACE.toNanos());
        }
    }

    /** Runs the action while no write is in flight, so that the ledger has an exact order of writes and imports. */
    void paused(Runnable action) {
        pause.writeLock().lock();
        try {
            action.run();
        } finally {
            pause.writeLock().unlock();
        }
    }

    /** The number of the last write that has begun. */
    int lastRecord() {
        return records.get();
    }

    void verifyDatabase(int port) {
        verify(
                SoakStack.DATABASE_VOLUME,
                port,
                socket -> new PostgresConnection(socket).query("select id from record"));
    }

    /** {@code stores} maps each store to its path in the container. */
    void verifyFiles(int port, Map<String, String> stores) {
        stores.forEach((store, path) -> verify(store, port, socket -> request(socket, "get " + path + "/records")));
        var running = "";
        for (var event : file(port, "/data/writers").lines().toList()) {
            var writer = event.substring(event.indexOf(' ') + 1);
            if (event.startsWith("start ")) {
                running = writer;
            } else {
                assertThat(running)
                        .as("the last writer that started before %s stopped", writer)
                        .isEqualTo(writer);
            }
        }
    }

    /** Reads a file in the container behind the port. */
    String file(int port, String path) {
        return read(port, socket -> request(socket, "get " + path)).strip();
    }

    private void verify(String store, int port, Query query) {
        int last = records.get();
        Await.until(
                "a new write to " + store + " is acknowledged",
                LabCluster.LIMIT,
                () -> ledger.acknowledged(store).nextSetBit(last + 1) >= 0);
        var expected = ledger.acknowledged(store);
        var found = new BitSet();
        read(port, query).lines().mapToInt(Integer::parseInt).forEach(found::set);
        ledger.verify(store, expected, found);
    }

    private String read(int port, Query query) {
        var response = new ArrayList<String>();
        var error = new AtomicReference<IOException>();
        try {
            NetworkThread.run(
                    lab.fabric().network(),
                    () -> response.add(Await.value("a response", LabCluster.LIMIT, () -> {
                        try (var socket = new Socket()) {
                            connect(socket, port);
                            return Optional.of(query.run(socket));
                        } catch (IOException failure) {
                            error.set(failure);
                            return Optional.empty();
                        }
                    })));
        } catch (RuntimeException failure) {
            throw new AssertionError("cannot read from port " + port + ": " + error.get(), failure);
        }
        return response.getFirst();
    }

    private void connect(Socket socket, int port) throws IOException {
        var host =
                lab.hosts().get(ThreadLocalRandom.current().nextInt(lab.hosts().size()));
        socket.setSoTimeout(TIMEOUT_MILLIS);
        socket.connect(new InetSocketAddress(host.address(), port), TIMEOUT_MILLIS);
    }

    /** One request of the protocol in {@link SoakImages}. */
    private static String request(Socket socket, String request) throws IOException {
        socket.getOutputStream().write((request + "\n").getBytes(UTF_8));
        var in = new BufferedReader(new InputStreamReader(socket.getInputStream(), UTF_8));
        var response = new StringBuilder();
        for (var line = in.readLine(); line != null; line = in.readLine()) {
            if (line.equals("end")) {
                return response.toString();
            }
            response.append(line).append('\n');
        }
        throw new EOFException("no response to " + request);
    }

    @Override
    public void close() {
        closed = true;
    }
}
