package io.stackctl.node.control.request;

import io.stackctl.cluster.Bytes;
import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.RequestId;
import io.stackctl.cluster.RequestResult;
import io.stackctl.cluster.Revision;
import io.stackctl.cluster.Trust;
import io.stackctl.node.control.loop.Request;
import io.stackctl.node.control.loop.RequestError;
import io.stackctl.node.store.UnlockKey;
import io.stackctl.plan.DataPathCheck;
import io.stackctl.spec.Subnet;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Requests that change cluster-wide settings. */
public final class ClusterRequests {
    /** With a shorter timeout, a busy node would be marked down. */
    private static final Duration MIN_NODE_DOWN_AFTER = Duration.ofSeconds(1);

    private ClusterRequests() {}

    /** Returns why the values are invalid, using Docker's message where there is one. */
    public static Optional<String> problem(
            Optional<Integer> taskHistory, Optional<Duration> nodeDownAfter, Optional<Duration> certificateLifetime) {
        if (taskHistory.map(tasks -> tasks < 0).orElse(false)) {
            return Optional.of("the task history limit cannot be negative");
        }
        if (nodeDownAfter.map(time -> time.compareTo(MIN_NODE_DOWN_AFTER) < 0).orElse(false)) {
            return Optional.of("the dispatcher heartbeat must be at least 1s");
        }
        if (certificateLifetime
                .map(lifetime -> lifetime.compareTo(Trust.CERTIFICATE_LIFE_LEAST) < 0)
                .orElse(false)) {
            return Optional.of("minimum certificate expiry time is: 1h0m0s");
        }
        return Optional.empty();
    }

    /** Updates the cluster settings. An empty value leaves its setting unchanged. */
    public record Update(
            RequestId id,
            Optional<Integer> taskHistory,
            Optional<Duration> nodeDownAfter,
            Optional<Duration> certificateLifetime,
            Optional<Boolean> autolock,
            Optional<List<String>> externalCas,
            UnlockKey newUnlockKey,
            Optional<Integer> dataPathPort,
            Optional<Subnet> dataPathRange,
            Optional<Integer> wireguardPort,
            Optional<Boolean> volumeFailover,
            Optional<Boolean> logRotation,
            Optional<Boolean> imageCleanup)
            implements Request<Revision> {
        @Override
        public String reason() {
            return "update cluster settings";
        }

        @Override
        public Planned<Revision> plan(ClusterState state, Context context) {
            var problem = problem(taskHistory, nodeDownAfter, certificateLifetime)
                    .or(() -> dataPathRange
                            .filter(range -> !range.equals(state.settings().dataPathRange()))
                            .flatMap(range -> DataPathCheck.of(state, range)))
                    .or(() -> dataPathPort.flatMap(port -> DataPathCheck.ofPort(state, port)))
                    .or(() -> wireguardPort.flatMap(port -> DataPathCheck.ofPort(state, port)))
                    .or(() -> DataPathCheck.ofPorts(
                            dataPathPort.orElse(state.settings().dataPathPort()),
                            wireguardPort.orElse(state.settings().chosenWireguardPort())));
            if (problem.isPresent()) {
                return new Planned.Refused<>(RequestError.of(RequestError.Kind.INVALID, problem.get()));
            }
            var changes = new ArrayList<Change>();
            var settings = state.settings();
            if (taskHistory.isPresent()) {
                settings = settings.withTaskHistory(taskHistory.get());
            }
            if (nodeDownAfter.isPresent()) {
                settings = settings.withNodeDownAfter(nodeDownAfter.get());
            }
            settings = dataPathPort.map(settings::withDataPathPort).orElse(settings);
            settings = dataPathRange.map(settings::withDataPathRange).orElse(settings);
            settings = wireguardPort.map(settings::withWireguardPort).orElse(settings);
            settings = volumeFailover
                    .map(failover -> !failover)
                    .map(settings::waitingForVolumes)
                    .orElse(settings);
            settings = logRotation.map(settings::withLogRotation).orElse(settings);
            settings = imageCleanup.map(settings::withImageCleanup).orElse(settings);
            if (!settings.equals(state.settings())) {
                changes.add(new Change.PutSettings(settings));
            }
            var trust = state.trust().map(before -> updatedTrust(state, before));
            if (trust.isPresent() && !trust.equals(state.trust())) {
                changes.add(new Change.PutTrust(trust.get()));
            }
            return new Planned.Accepted<>(changes, revision -> revision);
        }

        private Trust updatedTrust(ClusterState state, Trust before) {
            var trust = certificateLifetime.map(before::withCertificateLife).orElse(before);
            if (externalCas.isPresent()) {
                var root = trust.issuingRoot();
                trust = trust.withExternals(externalCas.get().stream()
                        .map(url -> new Trust.External(url, root))
                        .toList());
            }
            boolean locked = trust.unlockKey().isPresent();
            if (autolock.isEmpty() || autolock.get() == locked) {
                return trust;
            }
            return trust.withUnlockKey(locked ? Optional.empty() : Optional.of(sealUnlockKey(state, newUnlockKey)));
        }

        @Override
        public Revision replyToRetry(RequestResult result) {
            return result.revision();
        }
    }

    private static Bytes sealUnlockKey(ClusterState state, UnlockKey key) {
        return UnlockKeys.seal(state.settings().contentKey().orElseThrow(), key);
    }

    /** Replaces the autolock key, with which managers encrypt their data at rest. */
    public record RotateUnlockKey(RequestId id, UnlockKey newUnlockKey) implements Request<Boolean> {
        @Override
        public String reason() {
            return "new unlock key";
        }

        @Override
        public Planned<Boolean> plan(ClusterState state, Context context) {
            if (state.trust().flatMap(Trust::unlockKey).isEmpty()) {
                return new Planned.Refused<>(
                        RequestError.of(RequestError.Kind.CONFLICT, "cannot rotate because autolock is not turned on"));
            }
            var trust = state.trust().get().withUnlockKey(Optional.of(sealUnlockKey(state, newUnlockKey)));
            return new Planned.Accepted<>(List.of(new Change.PutTrust(trust)), _ -> true);
        }

        @Override
        public Boolean replyToRetry(RequestResult result) {
            return true;
        }
    }

    /**
     * Starts a root certificate rotation that was prepared from {@code before}. Other trust settings keep their current
     * values.
     *
     * @param client the caller's certificate under the new root, which grants access from the start of the rotation
     */
    public record RotateRoot(
            RequestId id,
            Trust before,
            Trust prepared,
            Optional<Duration> certificateLifetime,
            Optional<Trust.Client> client)
            implements Request<Revision> {
        @Override
        public String reason() {
            return "rotate root certificate";
        }

        @Override
        public Planned<Revision> plan(ClusterState state, Context context) {
            var problem = problem(Optional.empty(), Optional.empty(), certificateLifetime);
            if (problem.isPresent()) {
                return new Planned.Refused<>(RequestError.of(RequestError.Kind.INVALID, problem.get()));
            }
            var current = state.trust().orElse(before);
            if (!current.root().equals(before.root()) || !current.externals().equals(before.externals())) {
                return new Planned.Refused<>(RequestError.of(
                        RequestError.Kind.CONFLICT,
                        "the swarm's root certificate was changed concurrently; check it and try again"));
            }
            var tooMany = client.flatMap(_ -> ClientCertificateRequests.limitRefusal(current, context));
            if (tooMany.isPresent()) {
                return new Planned.Refused<>(tooMany.get());
            }
            var rotating = current.with(prepared.rotation()).withExternals(prepared.externals());
            var next = client.map(caller -> ClientCertificateRequests.withClient(rotating, caller, context))
                    .orElse(rotating);
            return new Planned.Accepted<>(
                    List.of(new Change.PutTrust(
                            certificateLifetime.map(next::withCertificateLife).orElse(next))),
                    revision -> revision);
        }

        @Override
        public Revision replyToRetry(RequestResult result) {
            return result.revision();
        }
    }

    /** Replaces a join token, invalidating the previous token. */
    public record RotateToken(RequestId id, Node.Role role, Bytes secret) implements Request<Boolean> {
        @Override
        public String reason() {
            return "new join token";
        }

        @Override
        public Planned<Boolean> plan(ClusterState state, Context context) {
            return state.trust()
                    .<Planned<Boolean>>map(trust -> new Planned.Accepted<>(
                            List.of(new Change.PutTrust(trust.withSecret(role, secret))), _ -> true))
                    .orElseGet(() -> new Planned.Refused<>(
                            RequestError.of(RequestError.Kind.CONFLICT, "this cluster has no join tokens yet")));
        }

        @Override
        public Boolean replyToRetry(RequestResult result) {
            return true;
        }
    }
}
