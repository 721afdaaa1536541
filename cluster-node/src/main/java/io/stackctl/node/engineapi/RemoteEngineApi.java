package io.stackctl.node.engineapi;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Revision;
import io.stackctl.node.agent.thread.Threads;
import io.stackctl.node.engineapi.http.RemoteApiPort;
import io.stackctl.node.io.Host;
import io.stackctl.node.limits.Limits;
import io.stackctl.node.member.Membership;
import io.stackctl.node.member.host.HostAddresses;
import io.stackctl.node.member.identity.DockerApiAddress;
import io.stackctl.node.member.identity.MemberLimits;
import io.stackctl.node.member.identity.NodeConfig;
import io.stackctl.node.trust.DockerApiGate;
import io.stackctl.node.trust.DockerApiServerSubject;
import io.stackctl.node.trust.NodeCertificate;
import io.stackctl.node.trust.NodeCredentials;
import io.stackctl.node.trust.PeerAddress;
import io.stackctl.node.trust.SigningRequest;
import io.stackctl.node.trust.TrustException;
import io.stackctl.node.trust.TrustLimits;
import io.stackctl.node.wiring.ControlPlane;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Serves the Docker Engine API to remote clients while this node is a manager. Maintains the listening port and its
 * server certificate, which lists the host's names and addresses.
 */
public final class RemoteEngineApi {
    private static final Logger LOG = LoggerFactory.getLogger(RemoteEngineApi.class);

    private final DockerApiAddress address;
    private final Membership member;
    private final ControlPlane manager;
    private final EngineApi api;
    private final InstantSource clock = InstantSource.system();
    private final Thread thread = Thread.ofVirtual().name("remote-docker-api").unstarted(this::run);
    private Optional<ServerCertificate> certificate = Optional.empty();
    private Optional<RemoteApiPort> port = Optional.empty();
    private String lastError = "";

    /**
     * The server certificate presented to clients.
     *
     * @param root the root certificate that it chains to
     */
    private record ServerCertificate(
            DockerApiGate gate, DockerApiServerSubject subject, String root, Instant renewAt) {}

    private RemoteEngineApi(DockerApiAddress address, Membership member, ControlPlane manager, EngineApi api) {
        this.address = address;
        this.member = member;
        this.manager = manager;
        this.api = api;
    }

    /** Starts serving if the daemon is configured to. Serving stops when the node stops being a manager. */
    public static void serve(NodeConfig config, Membership member, Optional<EngineApi> api) {
        if (config.dockerApi().isPresent()
                && api.isPresent()
                && member.manager().isPresent()) {
            var remoteApi = new RemoteEngineApi(
                    config.dockerApi().get(), member, member.manager().get(), api.get());
            member.beforeStop(remoteApi::close);
            remoteApi.thread.start();
        }
    }

    private void run() {
        var seen = Revision.ZERO;
        try {
            while (true) {
                var state = manager.awaitStateAfter(seen, MemberLimits.CONNECTION_CHECK_INTERVAL);
                seen = state.revision();
                var retryDelay = serve(state);
                if (!retryDelay.isZero()) {
                    TimeUnit.NANOSECONDS.sleep(retryDelay.toNanos());
                    seen = Revision.ZERO;
                }
            }
        } catch (InterruptedException _) {
            // The daemon is stopping, or the node is no longer a manager.
        }
    }

    /**
     * Brings the port and the certificate up to date. Returns the delay before the next attempt, or zero on success.
     */
    private Duration serve(ClusterState state) {
        var credentials = member.credentials();
        if (credentials.isEmpty() || state.trust().isEmpty()) {
            return MemberLimits.PORT_RETRY_DELAY;
        }
        certificate.ifPresent(current -> current.gate.closeUnauthorized(state));
        try {
            var gate = gate(state, credentials.get());
            if (port.isEmpty()) {
                port = Optional.of(api.listen(address.listen(), gate));
                LOG.info(
                        "serving the Docker Engine API to remote clients on port {}",
                        port.get().port());
            }
            lastError = "";
            return Duration.ZERO;
        } catch (TrustException | IOException failure) {
            var reason = String.valueOf(failure.getMessage());
            if (!reason.equals(lastError)) {
                LOG.warn("cannot serve the Docker Engine API to remote clients: {}; retrying", reason);
                lastError = reason;
            }
            return TrustLimits.MIN_RENEW_RETRY_DELAY;
        }
    }

    private DockerApiGate gate(ClusterState state, NodeCredentials credentials) throws TrustException {
        var server = new DockerApiServerSubject(
                member.identity().node(), names(), member.identity().cluster());
        var root = state.trust().orElseThrow().issuingRoot();
        var reusable = certificate.filter(now -> now.subject.equals(server)
                && now.root.equals(root)
                && clock.instant().isBefore(now.renewAt));
        if (reusable.isPresent()) {
            return reusable.get().gate;
        }
        var request = SigningRequest.create();
        var chain = manager.issueCertificate(server, request.encoded());
        var gate = certificate.isPresent()
                ? certificate.get().gate
                : new DockerApiGate(credentials, request, chain, manager::state, clock);
        gate.setCertificate(request, chain);
        var now = clock.instant();
        var lifetime = Duration.between(now, NodeCertificate.expires(chain));
        certificate = Optional.of(new ServerCertificate(gate, server, root, now.plus(lifetime.dividedBy(2))));
        return gate;
    }

    private List<String> names() {
        var advertised = PeerAddress.parse(member.address()).map(PeerAddress::host);
        return Stream.of(
                        Stream.of("localhost", "127.0.0.1", Host.name()),
                        advertised.stream(),
                        HostAddresses.reachableAddresses().stream(),
                        address.names().stream())
                .flatMap(names -> names)
                .filter(DockerApiAddress::isName)
                .toList();
    }

    private void close() {
        Threads.interruptAndJoin(List.of(thread), Limits.CLOSE_TIMEOUT);
        port.ifPresent(RemoteApiPort::close);
    }
}
