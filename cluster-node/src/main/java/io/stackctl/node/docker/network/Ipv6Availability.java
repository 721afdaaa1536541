package io.stackctl.node.docker.network;

import io.stackctl.view.NetworkAssignment;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Tracks why containers on this host cannot get IPv6 addresses on IPv6 networks. Such networks still work with IPv4.
 */
final class Ipv6Availability {
    /** This path is the same in every network namespace, but its content is per namespace. */
    private static final Path DISABLE_IPV6 = Path.of("/proc/sys/net/ipv6/conf/all/disable_ipv6");

    private final Path disableSetting;

    /** The engine's error by network ID. IPv6 is not retried until the daemon restarts. */
    private final Map<String, String> rejections = new ConcurrentHashMap<>();

    /** Names, by ID, of networks that were created here without IPv6 and still have containers. */
    private final Map<String, String> createdWithoutIpv6 = new ConcurrentHashMap<>();

    Ipv6Availability() {
        this(DISABLE_IPV6);
    }

    /** {@code disableSetting} is the kernel's {@code disable_ipv6} file. */
    Ipv6Availability(Path disableSetting) {
        this.disableSetting = disableSetting;
    }

    /** Returns the network without IPv6 if this host cannot provide it. */
    NetworkAssignment downgradeIfUnsupported(NetworkAssignment network) {
        // A network without a VXLAN tunnel also lacks the node's firewall rules, which isolate IPv6 networks from each
        // other, so it gets no IPv6.
        return network.ipv6().isPresent()
                        && (network.tunnel().isEmpty()
                                || rejections.containsKey(network.id().value())
                                || hostProblem().isPresent())
                ? network.withoutIpv6()
                : network;
    }

    private Optional<String> hostProblem() {
        try {
            return Files.readString(disableSetting).strip().equals("0")
                    ? Optional.empty()
                    : Optional.of("IPv6 is disabled: sysctl net.ipv6.conf.all.disable_ipv6 is 1");
        } catch (IOException unsupported) {
            return Optional.of("the kernel does not support IPv6");
        }
    }

    void recordRejection(NetworkAssignment network, String text) {
        rejections.put(network.id().value(), text);
    }

    /** {@code hasIpv6} is whether the existing network has the IPv6 subnet that it should have. */
    void recordExisting(NetworkAssignment network, boolean hasIpv6) {
        if (hasIpv6) {
            createdWithoutIpv6.remove(network.id().value());
        } else {
            createdWithoutIpv6.put(network.id().value(), network.spec().name());
        }
    }

    void forget(String network) {
        rejections.remove(network);
        createdWithoutIpv6.remove(network);
    }

    /** Returns whether containers can get IPv6 addresses on this network, if it has an IPv6 subnet. */
    boolean isAvailableOn(String network) {
        return !rejections.containsKey(network)
                && !createdWithoutIpv6.containsKey(network)
                && hostProblem().isEmpty();
    }

    /** Returns the problem to fix first, if any. */
    Optional<String> firstProblem() {
        return hostProblem()
                .or(() -> new TreeMap<>(rejections)
                        .values().stream().findFirst().map(text -> "the Docker Engine rejects IPv6 networks: " + text))
                .or(
                        () -> new TreeMap<>(createdWithoutIpv6)
                                .values().stream()
                                        .findFirst()
                                        .map(
                                                name -> "containers still use network " + name
                                                        + ", which an earlier version created without IPv6; the next update of their services replaces them"));
    }
}
