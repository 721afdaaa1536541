package io.stackctl.node.control.api;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Trust;
import io.stackctl.node.io.Strings;
import io.stackctl.node.trust.Principal;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.SequencedMap;

/**
 * Remembers which clients' latest deploy of a stack was refused, so that the rollback of {@code deploy || rollback} leaves the
 * good release alone. A refusal changes nothing in the cluster state, so only the leader knows this, as with locks.
 */
final class RefusedDeploys {
    static final Duration REMEMBERED_FOR = Duration.ofMinutes(30);
    private static final int MAX_REMEMBERED = 10_000;
    private static final int MAX_COMMIT_LENGTH = 64;

    private record Key(String client, String stack) {}

    private record Refused(Instant at, String commit) {}

    private final InstantSource clock;
    private final SequencedMap<Key, Refused> refused = new LinkedHashMap<>();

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

    /** {@code commit} is empty if the deploy had none. */
    synchronized void remember(String client, String stack, String commit) {
        refused.putLast(
                new Key(client, stack), new Refused(clock.instant(), Strings.truncate(commit, MAX_COMMIT_LENGTH)));
        if (refused.size() > MAX_REMEMBERED) {
            refused.pollFirstEntry();
        }
    }

    synchronized void forget(String client, String stack) {
        refused.remove(new Key(client, stack));
    }

    /** Jobs can share an identity, so a refusal of another commit does not concern a job that knows its own. */
    synchronized boolean isRecent(String client, String stack, Optional<String> commit) {
        Refused last = refused.get(new Key(client, stack));
        return last != null
                && clock.instant().isBefore(last.at().plus(REMEMBERED_FOR))
                && (last.commit().isEmpty() || commit.map(last.commit()::equals).orElse(true));
    }
}
