package io.stackctl.node.control.request;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClientId;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Grant;
import io.stackctl.cluster.RequestId;
import io.stackctl.cluster.RequestResult;
import io.stackctl.cluster.Trust;
import io.stackctl.node.control.loop.Request;
import io.stackctl.node.control.loop.RequestError;
import io.stackctl.node.limits.ClientLimits;
import io.stackctl.node.trust.JoinToken;
import io.stackctl.policy.Permission;
import io.stackctl.problem.ClientValidity;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;

/** Requests that add, update and revoke client certificates. A change removes the expired ones that are no longer reported. */
public final class ClientCertificateRequests {
    private ClientCertificateRequests() {}

    /** Adds an issued certificate to the cluster state, after which it grants access. */
    public record Admit(RequestId id, Trust.Client client) implements Request<Boolean> {
        @Override
        public String reason() {
            return "client certificate " + client.name() + " (" + client.id() + ") with "
                    + client.grant().text();
        }

        @Override
        public Planned<Boolean> plan(ClusterState state, Context context) {
            var trust = state.trust();
            if (trust.isEmpty()) {
                return refused(RequestError.Kind.CONFLICT, "this cluster has no certificates yet");
            }
            if (!survivesRootRotation(client, trust.get())) {
                return refused(
                        RequestError.Kind.CONFLICT,
                        "the swarm's root certificate is being rotated; request the certificate again");
            }
            var refusal = refusal(client.grant()).or(() -> limitRefusal(trust.get(), context));
            return refusal.isPresent()
                    ? new Planned.Refused<>(refusal.get())
                    : new Planned.Accepted<>(
                            List.of(new Change.PutTrust(withClient(trust.get(), client, context))), _ -> true);
        }

        private static Planned<Boolean> refused(RequestError.Kind kind, String message) {
            return new Planned.Refused<>(RequestError.of(kind, message));
        }

        @Override
        public Boolean replyToRetry(RequestResult result) {
            return true;
        }
    }

    /** Returns why the grant cannot be stored. */
    static Optional<RequestError> refusal(Grant grant) {
        return grant.problem()
                .or(() -> Permission.problem(grant.allowances()))
                .map(problem -> RequestError.of(RequestError.Kind.INVALID, problem));
    }

    /** Replaces the grant of certificates, which are selected as in {@link Revoke}. */
    public record Update(RequestId id, List<String> namesOrIds, Grant grant)
            implements Request<List<ContentRequests.Removal>> {
        @Override
        public String reason() {
            return "give client certificate " + String.join(", ", namesOrIds) + " " + grant.text();
        }

        @Override
        public Planned<List<ContentRequests.Removal>> plan(ClusterState state, Context context) {
            var refusal = refusal(grant);
            if (refusal.isPresent()) {
                return new Planned.Refused<>(refusal.get());
            }
            return change(state, context, namesOrIds, client -> Stream.of(client.withGrant(grant)));
        }

        @Override
        public List<ContentRequests.Removal> replyToRetry(RequestResult result) {
            return ContentRequests.successfulRemovals(namesOrIds);
        }
    }

    /** Whether a certificate stays valid after the current root rotation completes. */
    public static boolean survivesRootRotation(Trust.Client client, Trust trust) {
        return client.root().equals(JoinToken.digestInHex(trust.issuingRoot()));
    }

    /** Returns a refusal if the certificate limit has been reached. */
    static Optional<RequestError> limitRefusal(Trust trust, Request.Context context) {
        return unexpired(trust, context).size() < ClientLimits.MAX_CERTIFICATES
                ? Optional.empty()
                : Optional.of(RequestError.of(
                        RequestError.Kind.CONFLICT,
                        "the limit of " + ClientLimits.MAX_CERTIFICATES
                                + " client certificates has been reached; revoke some with: stackctl swarm client rm"));
    }

    static Trust withClient(Trust trust, Trust.Client client, Request.Context context) {
        return trust.withClients(Stream.concat(retained(trust, context).stream(), Stream.of(client))
                .toList());
    }

    /**
     * Revokes certificates by ID, by name (all certificates with that name) or by unique ID prefix. Each argument that
     * matches nothing gets its own error.
     */
    public record Revoke(RequestId id, List<String> namesOrIds) implements Request<List<ContentRequests.Removal>> {
        @Override
        public String reason() {
            return "revoke client certificate " + String.join(", ", namesOrIds);
        }

        @Override
        public Planned<List<ContentRequests.Removal>> plan(ClusterState state, Context context) {
            return change(state, context, namesOrIds, _ -> Stream.empty());
        }

        @Override
        public List<ContentRequests.Removal> replyToRetry(RequestResult result) {
            return ContentRequests.successfulRemovals(namesOrIds);
        }
    }

    /** Replaces each named certificate with what {@code replacement} returns. */
    private static Request.Planned<List<ContentRequests.Removal>> change(
            ClusterState state,
            Request.Context context,
            List<String> namesOrIds,
            Function<Trust.Client, Stream<Trust.Client>> replacement) {
        var results = new ArrayList<ContentRequests.Removal>();
        var trust = state.trust();
        var clients = trust.map(Trust::clients).orElse(List.of());
        var selected = new TreeSet<ClientId>();
        for (var nameOrId : namesOrIds) {
            var matches = find(clients, nameOrId);
            matches.forEach(client -> selected.add(client.id()));
            results.add(new ContentRequests.Removal(
                    nameOrId,
                    matches.isEmpty() ? Optional.of("no such client certificate: " + nameOrId) : Optional.empty()));
        }
        var updated = trust.map(current -> retained(current, context)).orElse(List.of()).stream()
                .flatMap(client -> selected.contains(client.id()) ? replacement.apply(client) : Stream.of(client))
                .toList();
        List<Change> changes = trust.isEmpty() || selected.isEmpty()
                ? List.of()
                : List.of(new Change.PutTrust(trust.get().withClients(updated)));
        return new Request.Planned.Accepted<>(changes, _ -> List.copyOf(results));
    }

    private static List<Trust.Client> find(List<Trust.Client> clients, String nameOrId) {
        var byId = clients.stream()
                .filter(client -> client.id().value().equals(nameOrId))
                .toList();
        if (!byId.isEmpty()) {
            return byId;
        }
        var byName = clients.stream()
                .filter(client -> client.name().equals(nameOrId))
                .toList();
        var byPrefix = clients.stream()
                .filter(client -> client.id().value().startsWith(nameOrId))
                .toList();
        return byName.isEmpty() && byPrefix.size() == 1 ? byPrefix : byName;
    }

    /** An expired certificate grants nothing, but its problem needs the grant for the remedy. */
    private static List<Trust.Client> retained(Trust trust, Request.Context context) {
        return trust.clients().stream()
                .filter(client -> context.now().isBefore(client.expires())
                        || ClientValidity.of(client).needsAttention(context.now()))
                .toList();
    }

    private static List<Trust.Client> unexpired(Trust trust, Request.Context context) {
        return trust.clients().stream()
                .filter(client -> context.now().isBefore(client.expires()))
                .toList();
    }
}
