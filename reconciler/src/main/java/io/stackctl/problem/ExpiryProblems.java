package io.stackctl.problem;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Grant;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.Trust;
import java.time.Duration;
import java.time.Instant;

/** Finds the certificates that will expire, or have expired, unless an operator acts. */
public final class ExpiryProblems {
    /** A rotation replaces every client certificate, so it needs more notice than one of them. */
    private static final Duration ROOT_NOTICE = Duration.ofDays(90);

    /** A connected node renews its certificate before the last fifth of its lifetime. */
    private static final int NODE_RESERVE_DIVISOR = 5;

    private ExpiryProblems() {}

    static void find(ClusterState state, Instant now, Instant wallTime, Problems found) {
        state.trust().ifPresent(trust -> {
            for (Node node : state.nodes()) {
                if (mayHaveExpired(node, trust, now)) {
                    found.add(ofNode(node));
                }
            }
            for (Trust.Client client : trust.clients()) {
                if (ClientValidity.of(client).needsAttention(wallTime) && !isReplaced(client, trust)) {
                    found.addForAdmins(ofClient(client, wallTime));
                }
            }
        });
    }

    /** The caller supplies the root certificate's expiry, because this module does not parse certificates. */
    public static void findRoot(Instant expires, Instant wallTime, Problems found) {
        if (wallTime.isBefore(expires.minus(ROOT_NOTICE))) {
            return;
        }
        found.add(warning(
                "root",
                "root certificate",
                "the root certificate " + expiry(expires, wallTime) + ", and every other certificate ends with it",
                Remedy.run("replace it, and then the client certificates:", "swarm", "ca", "--rotate")));
    }

    private static boolean isReplaced(Trust.Client client, Trust trust) {
        return trust.clients().stream()
                .anyMatch(other -> other.name().equals(client.name())
                        && other.expires().isAfter(client.expires())
                        && canStandIn(other.grant(), client.grant())
                        && !ClientValidity.of(other).isShortLived());
    }

    /** Only a wildcard matches the {@code *} of an old pattern, so a pattern that covers it covers all of its stacks. */
    private static boolean canStandIn(Grant later, Grant old) {
        return later.role() == old.role() && old.stacks().stream().allMatch(later::covers);
    }

    private static Problem ofClient(Trust.Client client, Instant wallTime) {
        var validity = ClientValidity.of(client);
        String id = client.id().value();
        var remedy = Remedy.of("replace it with `" + validity.replacementCommand(client.name(), client.grant())
                + "`, or, if it is no longer used, run `stackctl swarm client rm " + id + "`");
        String message = "client certificate " + client.name() + " " + expiry(client.expires(), wallTime);
        return warning("client/" + id, "client " + client.name(), message, remedy)
                .withOccurrence(validity.hasEnded(wallTime) ? 1 : 0);
    }

    /** A manager that has the root key issues itself a new certificate when it returns. */
    private static boolean mayHaveExpired(Node node, Trust trust, Instant now) {
        boolean issuesItsOwn =
                node.role() == Node.Role.MANAGER && trust.rootKey().isPresent();
        Duration reserve = trust.certificateLife().dividedBy(NODE_RESERVE_DIVISOR);
        return node.status().state() == Node.State.DOWN
                && !issuesItsOwn
                && now.isAfter(node.updatedAt().plus(reserve));
    }

    private static Problem ofNode(Node node) {
        String id = node.id().value();
        String name = node.description().hostname().isEmpty()
                ? id
                : node.description().hostname();
        String tokenCommand = node.role() == Node.Role.MANAGER
                ? "stackctl swarm join-token manager"
                : "stackctl swarm join-token worker";
        return warning(
                "node/" + id,
                "node " + name,
                "node " + name + " cannot renew its certificate while it is down, and has been down so long that the"
                        + " certificate may expire or have expired",
                Remedy.of("start the node, or remove it if it is gone; if it runs but stays down, rejoin it with the"
                        + " command that `" + tokenCommand + "` prints"));
    }

    private static String expiry(Instant expires, Instant wallTime) {
        return (wallTime.isBefore(expires) ? "expires at " : "expired at ") + expires;
    }

    private static Problem warning(String id, String subject, String message, Remedy remedy) {
        return new Problem(ProblemKind.CERTIFICATE_EXPIRY, id, Problem.Severity.WARNING, subject, "", message, remedy);
    }
}
