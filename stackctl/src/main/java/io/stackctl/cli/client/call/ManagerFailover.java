package io.stackctl.cli.client.call;

import io.stackctl.cli.client.connection.ClusterException;
import io.stackctl.cli.client.connection.ClusterException.Reason;
import io.stackctl.cli.client.connection.HostAddress;
import io.stackctl.cli.client.connection.Limits;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

/**
 * Finds a reachable manager. Attempts start in order at short intervals without waiting for earlier attempts, because a
 * host that is down neither accepts nor refuses connections.
 */
public final class ManagerFailover {
    private ManagerFailover() {}

    /** Opens and closes a test connection. */
    public interface Probe {
        void run(HostAddress.Tcp host) throws ClusterException;
    }

    /** The result of one attempt. {@code failure} is empty if the manager is reachable. */
    private record Attempt(HostAddress.Tcp host, Optional<ClusterException> failure) {}

    /**
     * Returns the first manager that accepts a connection.
     *
     * @throws ClusterException if none does; it is the failure of the first candidate, which the user specified
     */
    public static HostAddress.Tcp firstReachable(List<HostAddress.Tcp> candidates, Probe probe)
            throws ClusterException, InterruptedException {
        var executor = Executors.newVirtualThreadPerTaskExecutor();
        try {
            var attempts = new ExecutorCompletionService<Attempt>(executor);
            var failed = new ArrayList<Attempt>();
            int started = 0;
            while (failed.size() < candidates.size()) {
                if (started < candidates.size()) {
                    var next = candidates.get(started++);
                    attempts.submit(() -> attempt(next, probe));
                }
                boolean last = started == candidates.size();
                var done =
                        last ? attempts.take() : attempts.poll(Limits.FAILOVER_DELAY.toMillis(), TimeUnit.MILLISECONDS);
                if (done != null && done.get().failure.isEmpty()) {
                    return done.get().host;
                }
                if (done != null) {
                    failed.add(done.get());
                }
            }
            throw failed.stream()
                    .filter(attempt -> attempt.host.equals(candidates.getFirst()))
                    .findFirst()
                    .flatMap(Attempt::failure)
                    .orElseGet(() -> new ClusterException(Reason.UNREACHABLE, "no manager was specified"));
        } catch (ExecutionException bug) {
            throw new IllegalStateException("unexpected failure while connecting to a manager", bug);
        } finally {
            // Do not wait for attempts that are still blocked on an unreachable host.
            executor.shutdownNow();
        }
    }

    private static Attempt attempt(HostAddress.Tcp host, Probe probe) {
        try {
            probe.run(host);
            return new Attempt(host, Optional.empty());
        } catch (ClusterException failure) {
            return new Attempt(host, Optional.of(failure));
        }
    }
}
