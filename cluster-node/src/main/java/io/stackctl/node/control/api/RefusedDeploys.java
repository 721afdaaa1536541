package io.stackctl.node.control.api;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Trust;
import io.stackctl.node.trust.Principal;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.SequencedMap;

/**
 * Remembers which clients' latest deploy of a stack was refused, so that the rollback of {@code deploy || rollback} leaves the
 * good release alone. A refusal changes nothing in the cluster state, so only the leader knows this, as with locks.
 */
final class RefusedDeploys {
    static final Duration REMEMBERED_FOR = Duration.ofMinutes(30);
    private static final int MAX_REMEMBERED = 10_000;

    private record Key(String client, String stack) {}

    private final InstantSource clock;
    private final SequencedMap<Key, Instant> refusedAt = new LinkedHashMap<>();

    RefusedDeploys(InstantSource clock) {
        this.clock = clock;
    }

    /** Identifies the caller. Each job of a pipeline has a certificate of its own, so those of one trust rule are one client. */
    static String client(Principal caller, ClusterState state) {
        for (Trust trust : state.trust().stream().toList()) {
            for (Trust.Client client : trust.clients()) {
                if (caller.name().equals("cert:" + client.name())) {
                    return trust.federation().exchanges().stream()
                            .filter(exchange -> exchange.client().equals(client.id()))
                            .map(exchange -> "rule:" + exchange.rule())
                            .findFirst()
                            .orElse(caller.name());
                }
            }
        }
        return caller.name();
    }

    synchronized void remember(String client, String stack) {
        refusedAt.putLast(new Key(client, stack), clock.instant());
        if (refusedAt.size() > MAX_REMEMBERED) {
            refusedAt.pollFirstEntry();
        }
    }

    synchronized void forget(String client, String stack) {
        refusedAt.remove(new Key(client, stack));
    }

    synchronized boolean isRecent(String client, String stack) {
        Instant time = refusedAt.get(new Key(client, stack));
        return time != null && clock.instant().isBefore(time.plus(REMEMBERED_FOR));
    }
}
