package io.stackctl.node.member.peer;

import io.grpc.BindableService;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Revision;
import io.stackctl.node.agent.thread.Threads;
import io.stackctl.node.control.access.CallAuthorizer;
import io.stackctl.node.io.EventLoops;
import io.stackctl.node.limits.Limits;
import io.stackctl.node.member.identity.MemberLimits;
import io.stackctl.node.member.identity.NodeIdentity;
import io.stackctl.node.trust.Access;
import io.stackctl.node.trust.CertificateFiles;
import io.stackctl.node.trust.CertificateKeeper;
import io.stackctl.node.trust.NodeCredentials;
import io.stackctl.node.trust.NodePort;
import io.stackctl.node.trust.PeerAddress;
import io.stackctl.node.trust.SigningRequest;
import io.stackctl.node.trust.TrustException;
import io.stackctl.node.trust.TrustLimits;
import io.stackctl.node.wiring.ControlPlane;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The port on which other nodes reach this node, and the certificate that it presents. Opens as soon as the node has a
 * certificate. A manager without a certificate issues its own from the cluster state.
 */
public final class NodeEndpoint implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(NodeEndpoint.class);

    private final NodeIdentity identity;
    private final OwnCertificate certificate;
    private final EventLoops loops;
    private final CertificateFiles files;
    private final CertificateKeeper.Renewal renewal;
    private final Optional<ControlPlane> control;
    private final CertificateKeeper.Listener listener;
    private final CompletableFuture<NodePort> port = new CompletableFuture<>();
    private final Thread thread;
    private volatile boolean listens = true;

    /**
     * @param control the control plane that serves on the port; empty on a worker
     * @param renewal sends a certificate signing request to a manager and returns the certificate
     * @param listener notified of each new certificate, which may have a different role
     */
    public NodeEndpoint(
            NodeIdentity identity,
            EventLoops loops,
            CertificateFiles files,
            OwnCertificate certificate,
            Optional<ControlPlane> control,
            CertificateKeeper.Renewal renewal,
            CertificateKeeper.Listener listener) {
        this.identity = identity;
        this.loops = loops;
        this.files = files;
        this.certificate = certificate;
        this.control = control;
        this.renewal = renewal;
        this.listener = listener;
        this.thread = Thread.ofVirtual().name("node-endpoint").unstarted(this::run);
    }

    /** Keeps the certificate current but leaves the port closed, so that clients connect to the other managers. */
    public void startWithoutPort() {
        listens = false;
        start();
    }

    public void start() {
        thread.start();
    }

    /** Serves an operator service once the port is open. */
    public void serveToOperators(BindableService service) {
        var _ = port.thenAccept(opened -> opened.serve(CallAuthorizer.guard(service), Access.OPERATOR));
    }

    /** Serves a service that authorizes the calling nodes itself, once the port is open. */
    public void serveToNodes(BindableService service) {
        var _ = port.thenAccept(opened -> opened.serve(service, Access.NODE_CERTIFICATE));
    }

    /** Waits until the port is open. Returns false on timeout. */
    public boolean awaitOpen(Duration timeout) throws InterruptedException {
        try {
            port.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
            return true;
        } catch (TimeoutException e) {
            return false;
        } catch (ExecutionException e) {
            throw new IllegalStateException("the port future never completes exceptionally", e);
        }
    }

    /** Checks that the port is available before anything depends on it. */
    public static void checkAvailable(PeerAddress listen) throws IOException {
        try (var socket = new java.net.ServerSocket()) {
            socket.setReuseAddress(true);
            socket.bind(socketAddress(listen));
        } catch (IOException e) {
            throw new IOException("listen tcp " + listen + ": " + e.getMessage(), e);
        }
    }

    private static InetSocketAddress socketAddress(PeerAddress listen) {
        return listen.host().isEmpty()
                ? new InetSocketAddress(listen.port())
                : new InetSocketAddress(listen.host(), listen.port());
    }

    private void run() {
        try {
            var existing = certificate.credentials();
            var credentials = existing.isPresent() ? existing.get() : issueOwnCertificate();
            certificate.adopt(
                    credentials,
                    new CertificateKeeper(
                            credentials,
                            files,
                            renewal,
                            InstantSource.system(),
                            ThreadLocalRandom.current(),
                            listener));
            if (!listens) {
                return;
            }
            var opened = open(credentials);
            control.ifPresent(manager -> manager.serve(opened));
            port.complete(opened);
            LOG.info("other nodes can reach this node at {}", identity.address());
            if (control.isPresent()) {
                closeUnauthorizedConnections(opened, control.get());
            }
        } catch (InterruptedException _) {
            // The daemon is stopping, or the node is leaving.
        }
    }

    /** Issues a manager's first certificate from the root CA in the cluster state. */
    private NodeCredentials issueOwnCertificate() throws InterruptedException {
        var manager = control.orElseThrow(() -> new IllegalStateException("a worker must have a certificate"));
        Revision seen = Revision.ZERO;
        while (true) {
            var state = manager.awaitStateAfter(seen, MemberLimits.CONNECTION_CHECK_INTERVAL);
            seen = state.revision();
            if (state.trust().isPresent() && state.nodes().contains(identity.node())) {
                try {
                    var request = SigningRequest.create();
                    var certificate =
                            request.withCertificate(manager.issueCertificate(identity.node(), request.encoded()));
                    var created =
                            NodeCredentials.of(certificate, state.trust().get().root());
                    files.write(created);
                    return created;
                } catch (TrustException | IOException failure) {
                    LOG.warn("this manager has no certificate yet: {}", failure.getMessage());
                    TimeUnit.NANOSECONDS.sleep(TrustLimits.MIN_RENEW_RETRY_DELAY.toNanos());
                    seen = Revision.ZERO;
                }
            }
        }
    }

    private NodePort open(NodeCredentials credentials) throws InterruptedException {
        boolean reported = false;
        while (true) {
            try {
                return NodePort.open(
                        socketAddress(identity.listen()),
                        loops,
                        credentials,
                        () -> control.map(ControlPlane::state).orElse(ClusterState.EMPTY),
                        InstantSource.system());
            } catch (IOException failure) {
                if (!reported) {
                    LOG.warn("cannot listen on {}: {}; retrying", identity.listen(), failure.getMessage());
                    reported = true;
                }
                TimeUnit.NANOSECONDS.sleep(MemberLimits.PORT_RETRY_DELAY.toNanos());
            }
        }
    }

    /** Closes the connections of nodes that lose their membership or whose certificates expire. */
    private static void closeUnauthorizedConnections(NodePort opened, ControlPlane manager)
            throws InterruptedException {
        Revision seen = Revision.ZERO;
        while (true) {
            var state = manager.awaitStateAfter(seen, MemberLimits.CONNECTION_CHECK_INTERVAL);
            seen = state.revision();
            opened.closeUnauthorized(state);
        }
    }

    @Override
    public void close() {
        // Wait for the thread: a port that it is opening right now would otherwise stay open and block the next
        // listener.
        Threads.interruptAndJoin(List.of(thread), Limits.CLOSE_TIMEOUT);
        certificate.close();
        if (port.isDone()) {
            port.join().close();
        }
    }
}
