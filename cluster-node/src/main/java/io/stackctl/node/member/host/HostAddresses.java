package io.stackctl.node.member.host;

import io.stackctl.node.dataplane.tunnel.Underlay;
import io.stackctl.node.trust.PeerAddress;
import io.stackctl.spec.Ipv4Address;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Resolves the node's advertise, listen and data path addresses. Follows Docker's rules, except that the default route
 * decides between several interfaces.
 */
public final class HostAddresses {
    private static final Path INTERFACES = Path.of("/sys/class/net");
    private static final String LOOPBACK = "127.0.0.1";

    private HostAddresses() {}

    /** Thrown if an address is invalid or ambiguous. The message gives the reason and the remedy. */
    public static final class InvalidAddressException extends Exception {
        private static final long serialVersionUID = 1;

        InvalidAddressException(String message) {
            super(message);
        }
    }

    private record Found(String face, String address) {}

    /**
     * Resolves the advertise address.
     *
     * @param message the user's address or interface, with an optional port; empty to choose automatically
     * @param listen the listen address, which supplies the default port, and the default host if it is a specific
     *     address
     */
    public static PeerAddress advertised(String message, PeerAddress listen) throws InvalidAddressException {
        if (message.isEmpty()) {
            return new PeerAddress(isOne(listen.host()) ? listen.host() : chosen(), listen.port());
        }
        var parsed =
                PeerAddress.parse(message).filter(address -> !address.host().isEmpty());
        if (parsed.isEmpty()) {
            throw new InvalidAddressException("invalid advertise address " + message
                    + ": expected an IP address or interface, with an optional :PORT");
        }
        boolean withPort = message.matches(".*[^:]:\\d+") || message.matches("\\[.*]:\\d+");
        var address = withPort ? parsed.get() : new PeerAddress(parsed.get().host(), listen.port());
        if (!isOne(address.host()) && !face(address.host()).isEmpty()) {
            return address.withHost(of(address.host()));
        }
        if (address.host().equals("0.0.0.0") || address.host().equals("::")) {
            throw new InvalidAddressException(
                    "advertise address must be a non-zero IP address or network interface (with optional port"
                            + " number)");
        }
        return address;
    }

    /**
     * Resolves the listen address from an address or interface with an optional port. Empty means all addresses and
     * Docker's default port.
     */
    public static PeerAddress listening(String message) throws InvalidAddressException {
        if (message.isEmpty()) {
            return new PeerAddress("0.0.0.0", PeerAddress.DEFAULT_PORT);
        }
        var parsed = PeerAddress.parse(message)
                .orElseThrow(() -> new InvalidAddressException("invalid listen address " + message
                        + ": expected an IP address or interface, with an optional :PORT"));
        if (parsed.host().isEmpty()) {
            return parsed.withHost("0.0.0.0");
        }
        return face(parsed.host()).isEmpty() ? parsed : parsed.withHost(of(parsed.host()));
    }

    /**
     * Validates the data path address: a host address, or an interface whose address may change later. Empty means the
     * advertise address, which is also the only address that the host need not have, as behind NAT.
     */
    public static String dataPath(String message, PeerAddress advertised) throws InvalidAddressException {
        if (message.isEmpty()) {
            return "";
        }
        var address = face(message).isEmpty() ? message : of(message);
        if (!isOne(address) || all().stream().noneMatch(own -> own.address.equals(address))) {
            if (message.equals(advertised.host()) && Ipv4Address.parse(message).isPresent()) {
                return "";
            }
            throw new InvalidAddressException(
                    "invalid data path address " + message
                            + ": specify an IPv4 address or interface name of this host; behind NAT, pass the public address as --advertise-addr");
        }
        return message;
    }

    private static boolean isOne(String host) {
        return !host.isEmpty() && !host.equals("0.0.0.0") && !host.equals("::") && host.matches("[0-9a-fA-F.:]+");
    }

    private static String of(String face) throws InvalidAddressException {
        var found = face(face);
        if (found.size() > 1) {
            throw new InvalidAddressException("interface " + face + " has more than one address ("
                    + String.join(" and ", found.stream().map(Found::address).toList()) + ")");
        }
        return found.getFirst().address;
    }

    private static String chosen() throws InvalidAddressException {
        var all = all();
        if (all.isEmpty()) {
            return LOOPBACK;
        }
        var outward = outward().map(HostAddresses::face).orElse(List.of());
        var candidates = outward.isEmpty() ? all : outward;
        if (candidates.size() == 1) {
            return candidates.getFirst().address;
        }
        var faces = candidates.stream().map(Found::face).distinct().toList();
        var where = faces.size() == 1
                ? "on interface " + faces.getFirst() + " ("
                        + candidates.stream().map(Found::address).collect(Collectors.joining(" and ")) + ")"
                : "on different interfaces ("
                        + candidates.stream()
                                .map(found -> found.address + " on " + found.face)
                                .collect(Collectors.joining(" and "))
                        + ")";
        throw new InvalidAddressException(
                "could not choose an IP address to advertise since this system has multiple addresses " + where
                        + " - specify one with --advertise-addr");
    }

    private static Optional<String> outward() {
        try {
            return Underlay.outward().map(NetworkInterface::getName);
        } catch (SocketException e) {
            return Optional.empty();
        }
    }

    /** Returns the host's addresses by which others may reach it. */
    public static List<String> own() {
        return all().stream().map(Found::address).toList();
    }

    /** Skips bridges and their ports, which belong to containers. */
    private static List<Found> all() {
        var found = new ArrayList<Found>();
        try {
            for (var face : NetworkInterface.networkInterfaces().toList()) {
                if (face.isUp() && !face.isLoopback() && !isOfContainers(face.getName())) {
                    found.addAll(addresses(face));
                }
            }
        } catch (SocketException e) {
            return List.of();
        }
        return found;
    }

    private static boolean isOfContainers(String face) {
        return Files.exists(INTERFACES.resolve(face).resolve("bridge"))
                || Files.exists(INTERFACES.resolve(face).resolve("brport"));
    }

    private static List<Found> face(String name) {
        try {
            return NetworkInterface.networkInterfaces()
                    .filter(face -> face.getName().equals(name))
                    .flatMap(face -> addresses(face).stream())
                    .toList();
        } catch (SocketException e) {
            return List.of();
        }
    }

    private static List<Found> addresses(NetworkInterface face) {
        return face.inetAddresses()
                .filter(Inet4Address.class::isInstance)
                .map(InetAddress::getHostAddress)
                .map(address -> new Found(face.getName(), address))
                .toList();
    }
}
