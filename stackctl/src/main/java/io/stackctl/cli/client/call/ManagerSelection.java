package io.stackctl.cli.client.call;

import io.grpc.ManagedChannel;
import io.stackctl.cli.client.call.ClusterTarget.Failover;
import io.stackctl.cli.client.call.ManagerAddressCache.Field;
import io.stackctl.cli.client.call.ManagerEndpoint.Members;
import io.stackctl.cli.client.call.ManagerFailover.Health;
import io.stackctl.cli.client.connection.ClientCertificate;
import io.stackctl.cli.client.connection.ClusterException;
import io.stackctl.cli.client.connection.ClusterException.Reason;
import io.stackctl.cli.client.connection.DaemonLink;
import io.stackctl.cli.client.connection.HostAddress;
import io.stackctl.cli.client.connection.Limits;
import io.stackctl.cli.client.connection.SshDialer;
import io.stackctl.cli.client.connection.SshLogin;
import io.stackctl.cli.client.connection.TcpConnection;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** Selects the manager for a command, and keeps the context's list of managers current. Used by one thread at a time. */
final class ManagerSelection implements AutoCloseable {
    private final ClusterTarget target;
    private final ManagerAddressCache cache;
    private final Optional<ClientCertificate> certificate;
    private final boolean overSsh;
    private final Map<String, ManagerEndpoint> endpoints = new ConcurrentHashMap<>();
    private Optional<HostAddress> current = Optional.empty();

    /**
     * @param replaceable whether another manager can take over if this one stops being a manager
     * @param self what the node name {@code self} means, if not the node behind the channel
     */
    record Selected(ManagedChannel channel, boolean replaceable, Optional<String> self) {}

    /** {@code cluster} is empty if it is unknown. */
    private record Observation(Health health, String cluster, Optional<Members> members) {}

    ManagerSelection(ClusterTarget target) throws ClusterException {
        this.target = target;
        this.cache = new ManagerAddressCache(target.managersFile());
        this.certificate = target.host() instanceof HostAddress.Tcp tcp
                ? Optional.of(TcpConnection.certificate(tcp))
                : Optional.empty();
        this.overSsh = certificate.isEmpty();
    }

    Selected select() throws ClusterException, InterruptedException {
        if (isFixed()) {
            var endpoint = endpoint(target.host());
            endpoint.connect();
            return new Selected(endpoint.channel(), false, Optional.empty());
        }
        var candidates = candidates();
        boolean alone = candidates.size() == 1;
        // A context without other managers stands for its host, whichever cluster that has when a command starts.
        var expected = alone && current.isEmpty() ? Optional.<String>empty() : cache.get(Field.CLUSTER);
        boolean needsQuorum = !alone && target.failover() == Failover.IF_NOT_READY;
        var observations = new ConcurrentHashMap<String, Observation>();
        var choice = ManagerFailover.choose(
                candidates, overSsh ? Limits.SSH_FAILOVER_DELAY : Limits.FAILOVER_DELAY, host -> {
                    var seen = observe(host, needsQuorum);
                    observations.put(host.toString(), seen);
                    checkCluster(host, seen.cluster(), expected);
                    return seen.health();
                });
        var host = choice.host();
        if (!isOwnHost(host) && !current.equals(Optional.of(host))) {
            var state = host.equals(candidates.getFirst()) ? " was recently unavailable" : " is unavailable";
            var skipped = current.orElse(target.host());
            var seen = observations.get(skipped.toString());
            if (seen != null && isOtherCluster(seen.cluster(), expected)) {
                state = " now belongs to another cluster, so it is unavailable";
            }
            target.notices().accept(skipped + state + "; using " + host);
        }
        current = Optional.of(host);
        boolean ready = choice.health() == Health.READY;
        if (ready && (alone || needsQuorum)) {
            learn(host, Objects.requireNonNull(observations.get(host.toString())));
        }
        return new Selected(endpoint(host).channel(), ready && needsQuorum, self(host));
    }

    private boolean isFixed() {
        return target.failover() == Failover.NEVER
                || (target.hosts().size() == 1 && target.managersFile().isEmpty());
    }

    private boolean isOwnHost(HostAddress host) {
        return host.toString().equals(target.host().toString());
    }

    /** A command such as {@code node demote self} must not act on the manager that stands in for the host. */
    private Optional<String> self(HostAddress host) {
        return overSsh && !isOwnHost(host)
                ? Optional.of(cache.get(Field.NODE).orElse(target.host().toString()))
                : Optional.empty();
    }

    private List<HostAddress> candidates() {
        var candidates = new ArrayList<>(cache.candidates(target.hosts()));
        var preferred = current.isPresent() ? current.get().toString() : recentFallback();
        candidates.sort(Comparator.comparing(host -> !host.toString().equals(preferred)));
        return candidates;
    }

    /** Returns the manager that recently stood in, so that not every command waits for a host that is down. */
    private String recentFallback() {
        var until = cache.get(Field.FALLBACK_UNTIL).orElse("");
        boolean recent = until.matches("\\d{1,18}") && Instant.now().getEpochSecond() < Long.parseLong(until);
        return recent && target.failover() == Failover.IF_NOT_READY
                ? cache.get(Field.FALLBACK).orElse("")
                : "";
    }

    private ManagerEndpoint endpoint(HostAddress host) throws InterruptedException {
        var known = endpoints.get(host.toString());
        if (known != null) {
            return known;
        }
        ManagerEndpoint.Dialer dialer = switch (host) {
            case HostAddress.Ssh ssh -> new SshDialer(ssh, target.environment(), isOwnHost(host))::dial;
            case HostAddress.Tcp tcp -> () -> DaemonLink.overTcp(tcp, certificate.orElseThrow());
            case HostAddress.Unix _ -> throw new IllegalArgumentException("a local socket has no failover");
        };
        return endpoints.computeIfAbsent(host.toString(), _ -> new ManagerEndpoint(host, dialer));
    }

    private Observation observe(HostAddress host, boolean needsQuorum) throws ClusterException, InterruptedException {
        var endpoint = endpoint(host);
        endpoint.connect();
        Members members;
        try {
            members = endpoint.members(Limits.CALL_TIMEOUT);
        } catch (ClusterException failure) {
            if (!isOwnHost(host) || failure.reason() == Reason.TIMEOUT) {
                throw new ClusterException(failure.reason(), host + ": " + failure.getMessage());
            }
            // Only over SSH does a daemon report its state when it is not a manager.
            boolean sufficient = overSsh && target.failover() == Failover.IF_UNREACHABLE;
            return new Observation(sufficient ? Health.READY : Health.NOT_SERVING, cluster(endpoint), Optional.empty());
        }
        var confirmed = needsQuorum ? endpoint.confirmedCluster() : Optional.of(cluster(endpoint));
        return confirmed.isPresent()
                ? new Observation(Health.READY, confirmed.get(), Optional.of(members))
                : new Observation(Health.NO_QUORUM, cluster(endpoint), Optional.empty());
    }

    /** Over TCP, the TLS handshake has already verified the cluster. */
    private String cluster(ManagerEndpoint endpoint) throws ClusterException {
        return overSsh ? endpoint.cluster() : "";
    }

    private static boolean isOtherCluster(String cluster, Optional<String> expected) {
        return !cluster.isEmpty() && expected.isPresent() && !expected.get().equals(cluster);
    }

    private static void checkCluster(HostAddress host, String cluster, Optional<String> expected)
            throws ClusterException {
        if (isOtherCluster(cluster, expected)) {
            throw new ClusterException(
                    Reason.REFUSED,
                    host + " now belongs to cluster " + cluster + ", not to " + expected.get()
                            + ". To use the new cluster, run: stackctl context update NAME --host " + host);
        }
    }

    private void learn(HostAddress host, Observation seen) throws InterruptedException {
        if (seen.members().isEmpty()) {
            return;
        }
        if (overSsh) {
            if (!cache.get(Field.CLUSTER).orElse(seen.cluster()).equals(seen.cluster())) {
                target.notices().accept("warning: " + host + " belongs to a different cluster than at its last use");
            }
            cache.set(Field.CLUSTER, seen.cluster());
        }
        var members = seen.members().get();
        if (isOwnHost(host)) {
            // The host's own labels are never followed: on a restored copy, they lead to the original cluster.
            boolean labeled = members.managers().stream().anyMatch(ManagerLabels::hasAddressLabel);
            cache.set(Field.NODE, overSsh || labeled ? members.self() : "");
            forgetFallback();
        } else if (!recentFallback().equals(host.toString())) {
            cache.set(Field.FALLBACK, host.toString());
            cache.set(
                    Field.FALLBACK_UNTIL,
                    Long.toString(Instant.now().plus(Limits.FALLBACK_PERIOD).getEpochSecond()));
        }
        saveManagers(members);
    }

    private void forgetFallback() {
        cache.set(Field.FALLBACK, "");
        cache.set(Field.FALLBACK_UNTIL, "");
    }

    private void saveManagers(Members members) throws InterruptedException {
        var ownNode = cache.get(Field.NODE).orElse("");
        var others = members.managers().stream()
                .filter(node -> !node.getId().equals(ownNode))
                .toList();
        boolean runsSsh = overSsh
                || others.stream().anyMatch(node -> ManagerLabels.login(node).isPresent());
        var source = runsSsh ? ManagerLabels.fingerprint(others) : "";
        if (!cache.get(Field.SOURCE).equals(Optional.of(source))) {
            var before = cache.candidates(target.hosts());
            cache.setAddresses(
                    target.host() instanceof HostAddress.Ssh ssh
                            ? ManagerLabels.overSsh(others, SshLogin.of(ssh, target.environment()))
                            : ManagerLabels.overTcp(others, target.environment()));
            cache.set(Field.SOURCE, source);
            if (!source.isEmpty() || !before.equals(cache.candidates(target.hosts()))) {
                // The managers have changed, so the context's host may have been replaced.
                forgetFallback();
            }
        }
        cache.save();
    }

    /** Saves the managers after this command has changed a node. */
    void refresh() throws InterruptedException {
        if (current.isEmpty()) {
            return;
        }
        var endpoint = endpoint(current.get());
        try {
            // The quorum read makes a follower catch up with the change.
            var cluster = endpoint.confirmedCluster();
            if (cluster.isPresent() && (!overSsh || cluster.equals(cache.get(Field.CLUSTER)))) {
                saveManagers(endpoint.members(Limits.QUORUM_TIMEOUT));
            }
        } catch (ClusterException _) {
            // The next command saves them.
        }
    }

    /** Forgets the cluster, after this command has put the context's host in another one. */
    void forget() {
        cache.clear();
        cache.save();
    }

    @Override
    public void close() {
        endpoints.values().forEach(ManagerEndpoint::close);
    }
}
