package io.stackctl.cli.framework;

import io.stackctl.cli.client.ClusterClient;
import io.stackctl.cli.client.connection.ClusterException;
import io.stackctl.cli.client.connection.HostAddress;
import io.stackctl.cli.client.connection.SshLogin;
import io.stackctl.cluster.Node;
import io.stackctl.wire.HostLabels;
import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/** Compares the host that Docker's variables name with the cluster that a command has connected to. */
final class DockerSelection {
    private final CommandContext context;
    private final ClusterClient client;
    private final List<HostAddress> hosts;
    private final boolean anyNode;

    DockerSelection(CommandContext context, ClusterClient client, List<HostAddress> hosts, boolean anyNode) {
        this.context = context;
        this.client = client;
        this.hosts = hosts;
        this.anyNode = anyNode;
    }

    /** Describes the variable that names another host or cluster. An address that cannot be read counts as another. */
    Optional<String> mismatch() throws InterruptedException {
        var environment = context.environment();
        var host = environment.getOrDefault("DOCKER_HOST", "");
        if (!host.isEmpty() && !agreesWith(host)) {
            return Optional.of("DOCKER_HOST is " + host);
        }
        var name = environment.getOrDefault("DOCKER_CONTEXT", "");
        if (name.isEmpty() || name.equals("default")) {
            return Optional.empty();
        }
        var endpoint = DockerContexts.endpoint(environment, name);
        return endpoint.isPresent() && agreesWith(endpoint.get())
                ? Optional.empty()
                : Optional.of("DOCKER_CONTEXT is " + name
                        + endpoint.map(address -> " (" + address + ")").orElse(""));
    }

    private boolean agreesWith(String endpoint) throws InterruptedException {
        // Docker takes an address without a scheme for TCP.
        var parsed = HostAddress.parse(endpoint).or(() -> HostAddress.parse("tcp://" + endpoint));
        if (parsed.isEmpty()) {
            return false;
        }
        try {
            return parsed.get() instanceof HostAddress.Unix(var socket)
                    ? agreesWithSocket(socket)
                    : agreesWithHost(parsed.get());
        } catch (ClusterException | IOException _) {
            return false;
        }
    }

    /** A plain engine on this computer is only a builder, but the Docker socket of a stackctl daemon is a cluster. */
    private boolean agreesWithSocket(Path socket) throws ClusterException, IOException, InterruptedException {
        var daemon = socket.resolveSibling("stackctl.sock");
        if (!Files.exists(daemon)) {
            return true;
        }
        if (hosts.getFirst() instanceof HostAddress.Unix(var own)
                && (own.equals(daemon) || (Files.exists(own) && Files.isSameFile(own, daemon)))) {
            return true;
        }
        try (var other = context.connector().connect(new HostAddress.Unix(daemon))) {
            return anyNode
                    && other.swarm()
                            .cluster()
                            .id()
                            .equals(client.swarm().cluster().id());
        }
    }

    private boolean agreesWithHost(HostAddress docker) throws ClusterException, IOException, InterruptedException {
        var names = names(docker);
        var addresses = addresses(names);
        for (var host : anyNode ? hosts : hosts.subList(0, 1)) {
            if (host instanceof HostAddress.Unix
                    ? isThisComputer(addresses)
                    : !areDifferentSshPorts(docker, host) && overlap(names, addresses, names(host))) {
                return true;
            }
        }
        if (!anyNode) {
            return false;
        }
        // A node's loopback address says nothing about this computer's.
        addresses.removeIf(InetAddress::isLoopbackAddress);
        addresses.forEach(address -> names.add(address.getHostAddress()));
        return client.nodes().nodes().stream().anyMatch(node -> !Collections.disjoint(names, names(node)));
    }

    /** Virtual machines often share their host's address, each with its own port. */
    private static boolean areDifferentSshPorts(HostAddress first, HostAddress second) {
        return first instanceof HostAddress.Ssh one
                && second instanceof HostAddress.Ssh other
                && one.port().isPresent()
                && other.port().isPresent()
                && !one.port().equals(other.port());
    }

    private static boolean overlap(Set<String> names, Set<InetAddress> addresses, Set<String> otherNames) {
        return !Collections.disjoint(names, otherNames) || !Collections.disjoint(addresses, addresses(otherNames));
    }

    private static boolean isThisComputer(Set<InetAddress> addresses) throws IOException {
        for (var address : addresses) {
            if (NetworkInterface.getByInetAddress(address) != null) {
                return true;
            }
        }
        return false;
    }

    /** Includes the host for which an alias in ssh's configuration stands. */
    private Set<String> names(HostAddress address) throws InterruptedException {
        return lowerCase(
                switch (address) {
                    case HostAddress.Ssh ssh ->
                        List.of(
                                ssh.host(),
                                SshLogin.of(ssh, context.environment()).hostName());
                    case HostAddress.Tcp tcp -> List.of(tcp.host());
                    case HostAddress.Unix _ -> List.<String>of();
                });
    }

    private static Set<String> names(Node node) {
        var names = new ArrayList<>(
                List.of(node.description().hostname(), node.labels().getOrDefault(HostLabels.ADDRESS, "")));
        if (HostAddress.parse(node.labels().getOrDefault(HostLabels.SSH, "")).orElse(null)
                instanceof HostAddress.Ssh login) {
            names.add(login.host());
        }
        if (HostAddress.parse("tcp://" + node.status().address()).orElse(null) instanceof HostAddress.Tcp advertised) {
            names.add(advertised.host());
        }
        return lowerCase(names);
    }

    private static Set<String> lowerCase(List<String> names) {
        var lower = new HashSet<String>();
        names.forEach(name -> lower.add(name.toLowerCase(Locale.ROOT)));
        return lower;
    }

    private static Set<InetAddress> addresses(Set<String> names) {
        var addresses = new HashSet<InetAddress>();
        for (var name : names) {
            try {
                addresses.addAll(List.of(InetAddress.getAllByName(name)));
            } catch (UnknownHostException _) {
                // The name itself can still match.
            }
        }
        return addresses;
    }
}
