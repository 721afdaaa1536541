package io.stackctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.fixtures.Await;
import io.stackctl.fixtures.lab.NetworkThread;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.time.Instant;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;

/** Writes numbered records to a site through every node, including an isolated one, and checks those that were acknowledged. */
final class SiteClient implements AutoCloseable {
    private static final Duration PACE = Duration.ofMillis(400);
    private static final int TIMEOUT_MILLIS = 2000;

    private final LabCluster cluster;
    private final Site site;
    private final AtomicInteger records = new AtomicInteger();
    private final Queue<Write> writes = new ConcurrentLinkedQueue<>();
    private final BitSet announcedAsLost = new BitSet();
    private final Map<String, IOException> lastErrors = new ConcurrentHashMap<>();
    private volatile boolean closed;

    record Write(int number, String node, Instant sent, Instant acknowledged) {}

    SiteClient(LabCluster cluster, Site site) {
        this.cluster = cluster;
        this.site = site;
    }

    Site site() {
        return site;
    }

    void start() {
        for (var member : cluster.members()) {
            Thread.startVirtualThread(
                    () -> NetworkThread.run(cluster.lab().fabric().network(), () -> writeThrough(member)));
        }
    }

    private void writeThrough(Member member) {
        while (!closed) {
            try (var socket = new Socket()) {
                var session = connect(socket, member);
                while (!closed) {
                    int record = records.incrementAndGet();
                    var sent = Instant.now();
                    session.write(record);
                    writes.add(new Write(record, member.name(), sent, Instant.now()));
                    LockSupport.parkNanos(PACE.toNanos());
                }
            } catch (IOException outage) {
                lastErrors.put(member.name(), outage);
                LockSupport.parkNanos(PACE.toNanos());
            }
        }
    }

    private Site.Session connect(Socket socket, Member member) throws IOException {
        socket.setSoTimeout(TIMEOUT_MILLIS);
        socket.connect(new InetSocketAddress(member.host().address(), site.port()), TIMEOUT_MILLIS);
        return site.open(socket);
    }

    /** Waits until a write that begins after this call has succeeded through each of the members. */
    void awaitWrites(List<Member> members) {
        int last = records.get();
        for (var member : members) {
            Await.until(
                    site.name() + " acknowledges a write through " + member.name(),
                    LabCluster.LIMIT,
                    () -> writes.stream()
                            .anyMatch(write ->
                                    write.number() > last && write.node().equals(member.name())));
        }
    }

    /** Fails if a write is missing that the cluster has not announced as lost. */
    void verify(Member member) {
        var expected = List.copyOf(writes);
        var found = read(member);
        var missing = expected.stream()
                .filter(write -> !found.get(write.number()) && !announcedAsLost.get(write.number()))
                .toList();
        var loss = site.lastLoss(member);
        assertThat(missing)
                .as("%s: acknowledged writes that are missing, with the announced loss %s", site.name(), loss)
                .allMatch(write -> loss.isPresent() && loss.get().covers(write));
        assertThat(found.intersects(announcedAsLost))
                .as("whether an abandoned copy is in use again")
                .isFalse();
        missing.forEach(write -> announcedAsLost.set(write.number()));
    }

    private BitSet read(Member member) {
        var found = new BitSet();
        NetworkThread.run(
                cluster.lab().fabric().network(),
                () -> Await.until(site.name() + " lists its records", LabCluster.LIMIT, () -> {
                    try (var socket = new Socket()) {
                        connect(socket, member)
                                .read()
                                .lines()
                                .mapToInt(Integer::parseInt)
                                .forEach(found::set);
                        return true;
                    } catch (IOException outage) {
                        lastErrors.put(member.name(), outage);
                        return false;
                    }
                }));
        return found;
    }

    /** The longest time without an acknowledgment. Those through the {@code failed} node do not count. */
    Duration longestGap(Instant since, Member failed) {
        var longest = Duration.ZERO;
        var previous = since;
        for (var write : writes) {
            if (write.acknowledged().isAfter(previous) && !write.node().equals(failed.name())) {
                var gap = Duration.between(previous, write.acknowledged());
                longest = gap.compareTo(longest) > 0 ? gap : longest;
                previous = write.acknowledged();
            }
        }
        return longest;
    }

    int acknowledged() {
        return writes.size();
    }

    int lost() {
        return announcedAsLost.cardinality();
    }

    /** By node, for diagnosing a failed test. */
    Map<String, IOException> lastErrors() {
        return Map.copyOf(lastErrors);
    }

    @Override
    public void close() {
        closed = true;
    }
}
