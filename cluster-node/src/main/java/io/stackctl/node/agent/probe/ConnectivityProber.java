package io.stackctl.node.agent.probe;

import io.stackctl.cluster.NodeId;
import io.stackctl.node.probe.ProbeLimits;
import io.stackctl.node.probe.ProbeResult;
import io.stackctl.node.trust.PeerAddress;
import io.stackctl.spec.Ipv4Address;
import io.stackctl.wire.proto.EncryptedPathMessage;
import io.stackctl.wire.proto.NodePathMessage;
import io.stackctl.wire.proto.ProbeReport;
import io.stackctl.wire.proto.ProbeRequest;
import io.stackctl.wire.proto.ProbeTargetMessage;
import io.stackctl.wire.retry.Deadline;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Runs this node's part of a connectivity check, one step per manager request and one probe at a time. */
public final class ConnectivityProber implements AutoCloseable {
    private final NodeId self;
    private final int port;
    private final Function<Ipv4Address, Optional<Boolean>> encrypted;
    private Optional<ActiveProbe> running = Optional.empty();

    private record ActiveProbe(String id, ProbeResponder responder) {}

    /**
     * {@code port} is the UDP and TCP port that other nodes send to; 0 picks a free port. {@code encrypted} returns
     * whether a node responds to encrypted packets; empty if this node sends that node no encrypted packets.
     */
    public ConnectivityProber(NodeId self, int port, Function<Ipv4Address, Optional<Boolean>> encrypted) {
        this.encrypted = encrypted;
        this.self = self;
        this.port = port;
    }

    /** Runs one step, which may take several seconds. */
    public ProbeReport probe(ProbeRequest request) {
        var report = ProbeReport.newBuilder().setId(request.getId()).setNodeId(self.value());
        if (request.hasListen()) {
            listen(request, report);
        } else if (request.hasPaths()) {
            probePaths(request, report);
        } else if (request.hasEnd()) {
            end(request, report);
        } else {
            report.setProblem("its daemon is too old for this check");
        }
        return report.build();
    }

    private synchronized void listen(ProbeRequest request, ProbeReport.Builder report) {
        close();
        try {
            var members = request.getListen().getMembersList().stream()
                    .map(ConnectivityProber::address)
                    .collect(Collectors.toSet());
            var responder = ProbeResponder.open(address(request.getOwn()), port, probeToken(request), members);
            running = Optional.of(new ActiveProbe(request.getId(), responder));
            CompletableFuture.delayedExecutor(ProbeLimits.RESPONDER_LIFETIME.toMillis(), TimeUnit.MILLISECONDS)
                    .execute(responder::close);
            report.setUdpPort(responder.udpPort()).setTcpPort(responder.tcpPort());
        } catch (IOException failure) {
            report.setProblem("it cannot listen on its overlay address: " + failure.getMessage());
        }
    }

    private void probePaths(ProbeRequest request, ProbeReport.Builder report) {
        var targets = request.getPaths().getTargetsList();
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            var paths = targets.subList(0, Math.min(targets.size(), ProbeLimits.MAX_TARGETS)).stream()
                    .map(target -> probePath(request, target, threads))
                    .toList();
            paths.forEach(path -> report.addPaths(path.join()));
        }
    }

    /** Runs the checks concurrently, so that the timeouts of a path with several faults do not add up. */
    private CompletableFuture<NodePathMessage> probePath(
            ProbeRequest request, ProbeTargetMessage target, Executor threads) {
        var daemon = CompletableFuture.supplyAsync(
                () -> target.getDaemon().isEmpty() ? "" : probeDaemon(target.getDaemon()), threads);
        var encrypted =
                CompletableFuture.supplyAsync(() -> probeEncrypted(new Ipv4Address(target.getAddress())), threads);
        return CompletableFuture.supplyAsync(() -> probeTunnel(request, target), threads)
                .thenCombine(daemon, NodePathMessage.Builder::setDaemonProblem)
                .thenCombine(encrypted, NodePathMessage.Builder::setEncrypted)
                .thenApply(NodePathMessage.Builder::build);
    }

    private NodePathMessage.Builder probeTunnel(ProbeRequest request, ProbeTargetMessage target) {
        var path = NodePathMessage.newBuilder().setFrom(self.value()).setTo(target.getNodeId());
        var localAddress = address(request.getOwn());
        int mtu = mtu(localAddress);
        if (target.getUdpPort() > 0 && mtu > 0) {
            var probe = new NetworkPathProbe(localAddress, probeToken(request), mtu);
            int pathMtu = probe.pathMtu(new InetSocketAddress(address(target.getAddress()), target.getUdpPort()));
            path.setTunnel(true).setMtu(mtu).setPasses(pathMtu).setDatagrams(pathMtu > 0);
            if (pathMtu > 0) {
                path.setStreamProblem(
                        probe.probeTcp(new InetSocketAddress(address(target.getAddress()), target.getTcpPort())));
            }
        }
        return path;
    }

    /** Retries, because two nodes that just began sharing a network may still be exchanging keys. */
    private EncryptedPathMessage probeEncrypted(Ipv4Address other) {
        var deadline = Deadline.after(ProbeLimits.HANDSHAKE_TIMEOUT);
        var responds = encrypted.apply(other);
        while (responds.equals(Optional.of(false)) && !deadline.hasExpired()) {
            try {
                TimeUnit.NANOSECONDS.sleep(ProbeLimits.DATAGRAM_TIMEOUT.toNanos());
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
                break;
            }
            responds = encrypted.apply(other);
        }
        return responds.map(responded -> responded
                        ? EncryptedPathMessage.ENCRYPTED_PATH_RESPONDS
                        : EncryptedPathMessage.ENCRYPTED_PATH_SILENT)
                .orElse(EncryptedPathMessage.ENCRYPTED_PATH_UNSPECIFIED);
    }

    private static String probeDaemon(String daemon) {
        return PeerAddress.parse(daemon)
                .map(address -> switch (ProbeResult.probe(address)) {
                    case OPENED -> "";
                    case REFUSED -> daemon + " refused the connection";
                    case SILENCE -> daemon + " does not respond";
                })
                .orElse("its address is unknown");
    }

    private synchronized void end(ProbeRequest request, ProbeReport.Builder report) {
        running.filter(probe -> probe.id.equals(request.getId())).ifPresent(probe -> {
            probe.responder
                    .senders()
                    .forEach(other -> report.addSenders(
                            ByteBuffer.wrap(other.getAddress()).getInt()));
            close();
        });
    }

    /** Returns the token that prefixes every packet and stream that nodes exchange for this probe. */
    private static byte[] probeToken(ProbeRequest request) {
        return request.getId().getBytes(StandardCharsets.UTF_8);
    }

    /** Returns 0 if no interface has the address. */
    private static int mtu(InetAddress localAddress) {
        try {
            var networkInterface = NetworkInterface.getByInetAddress(localAddress);
            return networkInterface == null ? 0 : networkInterface.getMTU();
        } catch (IOException gone) {
            return 0;
        }
    }

    private static InetAddress address(int bits) {
        try {
            return InetAddress.getByAddress(
                    ByteBuffer.allocate(Integer.BYTES).putInt(bits).array());
        } catch (UnknownHostException impossible) {
            throw new IllegalStateException("four bytes are always a valid IPv4 address", impossible);
        }
    }

    @Override
    public synchronized void close() {
        running.ifPresent(probe -> probe.responder.close());
        running = Optional.empty();
    }
}
