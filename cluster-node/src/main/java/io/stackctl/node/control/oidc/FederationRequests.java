package io.stackctl.node.control.oidc;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Federation;
import io.stackctl.cluster.RequestId;
import io.stackctl.cluster.RequestResult;
import io.stackctl.cluster.Trust;
import io.stackctl.cluster.TrustRule;
import io.stackctl.node.control.loop.Request;
import io.stackctl.node.control.loop.RequestError;
import io.stackctl.node.control.loop.Risk;
import io.stackctl.node.control.request.ClientCertificateRequests;
import io.stackctl.plan.Consent;
import io.stackctl.plan.Planned;
import io.stackctl.plan.TrustRuleHazards;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Requests that change the OIDC trust rules and the record of used OIDC tokens. */
final class FederationRequests {
    private FederationRequests() {}

    record AddRule(RequestId id, TrustRule rule, Consent consent) implements Request<Boolean> {
        @Override
        public String reason() {
            return "add trust rule " + rule.name();
        }

        @Override
        public Planned<Boolean> plan(ClusterState state, Context context) {
            if (state.trust().isEmpty()) {
                return refused(RequestError.Kind.CONFLICT, "this cluster has no certificates yet");
            }

            var trust = state.trust().get();
            var rules = trust.federation().rules();
            if (rules.stream().anyMatch(other -> other.name().equals(rule.name()))) {
                return refused(
                        RequestError.Kind.ALREADY_EXISTS,
                        "trust rule " + rule.name()
                                + " already exists; to replace it, first run: stackctl swarm trust rm " + rule.name());
            }
            if (rules.size() >= OidcLimits.MAX_RULES) {
                return refused(
                        RequestError.Kind.CONFLICT,
                        "the limit of " + OidcLimits.MAX_RULES
                                + " trust rules has been reached; remove some with: stackctl swarm trust rm");
            }
            var added = put(trust.with(
                    new Federation(append(rules, rule), trust.federation().exchangesAt(context.now()))));
            return added.with(new Risk(TrustRuleHazards.of(rule), consent, Risk.AcceptedBy.OPTION));
        }

        @Override
        public Boolean replyToRetry(RequestResult result) {
            return true;
        }
    }

    /** Removes rules and revokes their certificates. Responds with the names that match no rule. */
    record RemoveRules(RequestId id, List<String> names) implements Request<List<String>> {
        @Override
        public String reason() {
            return "remove trust rule " + String.join(", ", names);
        }

        @Override
        public Planned<List<String>> plan(ClusterState state, Context context) {
            var federation = state.trust().map(Trust::federation).orElse(Federation.NONE);
            var unknown = names.stream()
                    .filter(name -> federation.rules().stream()
                            .noneMatch(rule -> rule.name().equals(name)))
                    .toList();
            if (unknown.size() == names.size()) {
                return new Planned.Accepted<>(List.of(), _ -> unknown);
            }
            var revoked = federation.exchanges().stream()
                    .filter(exchange -> names.contains(exchange.rule()))
                    .map(Federation.Exchange::client)
                    .collect(Collectors.toSet());
            var kept = federation.rules().stream()
                    .filter(rule -> !names.contains(rule.name()))
                    .toList();
            var trust = state.trust().orElseThrow();
            var next = trust.with(new Federation(kept, federation.exchangesAt(context.now())))
                    .withClients(trust.clients().stream()
                            .filter(client -> !revoked.contains(client.id()))
                            .toList());
            return new Planned.Accepted<>(List.of(new Change.PutTrust(next)), _ -> unknown);
        }

        @Override
        public List<String> replyToRetry(RequestResult result) {
            return List.of();
        }
    }

    /**
     * Adds a client certificate to the cluster state and marks the OIDC token that was exchanged for it as used, in one
     * transaction, so that no manager accepts the token again.
     */
    record Exchange(
            RequestId id, TrustRule rule, Instant usableUntil, Federation.Exchange exchange, Trust.Client client)
            implements Request<Boolean> {
        @Override
        public String reason() {
            return "client certificate " + client.name() + " (" + client.id() + ") for an OIDC token";
        }

        @Override
        public Planned<Boolean> plan(ClusterState state, Context context) {
            var federation = state.trust().map(Trust::federation).orElse(Federation.NONE);
            if (!federation.rules().contains(rule)) {
                return refused(
                        RequestError.Kind.DENIED, "Permission denied: trust rule " + rule.name() + " was removed");
            }
            // Check the expiry again: the token may have expired since it was verified. The record of its use expires
            // at the same time, so an expired token could otherwise be used twice.
            if (!context.now().isBefore(usableUntil)) {
                return refused(
                        RequestError.Kind.DENIED,
                        "Permission denied: the token has just expired; log in earlier in the job");
            }
            if (federation.exchanges().stream().anyMatch(used -> used.token().equals(exchange.token()))) {
                return refused(
                        RequestError.Kind.DENIED,
                        "Permission denied: the token was already used; log in once per token, and keep the certificate for the rest of the job");
            }
            var current = federation.exchangesAt(context.now());
            var reachedLimit = limitReached(state.trust().orElseThrow(), current, context);
            if (reachedLimit.isPresent()) {
                return refused(
                        RequestError.Kind.CONFLICT,
                        "the limit of " + reachedLimit.get()
                                + " has been reached; try again later, or give the rule a shorter --valid");
            }
            var admitted = new ClientCertificateRequests.Admit(id, client).plan(state, context);
            return admitted instanceof Planned.Accepted<Boolean>(var changes, var _)
                    ? put(state.with(changes)
                            .trust()
                            .orElseThrow()
                            .with(new Federation(federation.rules(), append(current, exchange))))
                    : admitted;
        }

        private Optional<String> limitReached(Trust trust, List<Federation.Exchange> current, Context context) {
            var valid = trust.clients().stream()
                    .filter(other -> context.now().isBefore(other.expires()))
                    .map(Trust.Client::id)
                    .collect(Collectors.toSet());
            var live = current.stream()
                    .filter(used -> valid.contains(used.client()))
                    .toList();
            if (live.stream().filter(used -> used.rule().equals(rule.name())).count()
                    >= OidcLimits.MAX_CERTIFICATES_PER_RULE) {
                return Optional.of(
                        OidcLimits.MAX_CERTIFICATES_PER_RULE + " valid certificates for rule " + rule.name());
            }
            if (live.size() >= OidcLimits.MAX_CERTIFICATES) {
                return Optional.of(OidcLimits.MAX_CERTIFICATES + " valid certificates for CI jobs");
            }
            return current.size() >= OidcLimits.MAX_USED_TOKENS
                    ? Optional.of(OidcLimits.MAX_USED_TOKENS + " used tokens that have not expired")
                    : Optional.empty();
        }

        @Override
        public Boolean replyToRetry(RequestResult result) {
            return true;
        }
    }

    private static <T> List<T> append(List<T> list, T last) {
        return Stream.concat(list.stream(), Stream.of(last)).toList();
    }

    private static Request.Planned.Accepted<Boolean> put(Trust trust) {
        return new Request.Planned.Accepted<>(List.of(new Change.PutTrust(trust)), _ -> true);
    }

    private static Request.Planned<Boolean> refused(RequestError.Kind kind, String message) {
        return new Request.Planned.Refused<>(RequestError.of(kind, message));
    }
}
