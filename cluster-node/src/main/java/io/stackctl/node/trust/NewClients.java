package io.stackctl.node.trust;

import io.stackctl.cluster.ClientId;
import io.stackctl.node.limits.ClientLimits;
import java.time.Instant;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;

/**
 * Distinguishes a revoked client certificate from a new certificate that has not replicated to this manager yet;
 * neither is in this manager's cluster state. Only recently issued certificates are tracked.
 */
final class NewClients {
    private final ConcurrentMap<ClientId, Instant> issueTimes = new ConcurrentHashMap<>();

    /** Records that the certificate is in the state. */
    void recordKnown(ClientId client, Instant issued, Instant now) {
        if (isNew(issued, now) && issueTimes.putIfAbsent(client, issued) == null) {
            issueTimes.values().removeIf(other -> !isNew(other, now));
        }
    }

    /** For a certificate that is not in the state, returns whether another manager may have just issued it. */
    boolean mayBeUnreplicated(ClientId client, Instant issued, Instant now) {
        return isNew(issued, now) && !issueTimes.containsKey(client);
    }

    private static boolean isNew(Instant issued, Instant now) {
        return issued.plus(ClientLimits.REPLICATION_TIMEOUT).isAfter(now);
    }
}
