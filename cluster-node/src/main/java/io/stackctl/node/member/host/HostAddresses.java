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

    private record DeviceAddress(String device, String address) {}

    /**
     * Resolves the advertise address.
     *
     * @param requested the user's address or interface, with an optional port; empty to choose automatically
     * @param listen the listen address, which supplies the default port, and the default host if it is a specific
     *     address
     */
    public static PeerAddress resolveAdvertiseAddress(String requested, PeerAddress listen)
            throws InvalidAddressException {
        if (requested.isEmpty()) {
            return new PeerAddress(isSpecificAddress(listen.host()) ? listen.host() : autodetect(), listen.port());
        }
        var parsed =
                PeerAddress.parse(requested).filter(address -> !address.host().isEmpty());
        if (parsed.isEmpty()) {
            throw new InvalidAddressException("invalid advertise address " + requested
                    + ": expected an IP address or interface, with an optional :PORT");
        }
        boolean withPort = requested.matches(".*[^:]:\\d+") || requested.matches("\\[.*]:\\d+");
        var address = withPort ? parsed.get() : new PeerAddress(parsed.get().host(), listen.port());
        if (!isSpecificAddress(address.host()) && !addressesOf(address.host()).isEmpty()) {
            return address.withHost(singleAddressOf(address.host()));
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
    public static PeerAddress resolveListenAddress(String requested) throws InvalidAddressException {
        if (requested.isEmpty()) {
            return new PeerAddress("0.0.0.0", PeerAddress.DEFAULT_PORT);
        }
        var parsed = PeerAddress.parse(requested)
                .orElseThrow(() -> new InvalidAddressException("invalid listen address " + requested
                        + ": expected an IP address or interface, with an optional :PORT"));
        if (parsed.host().isEmpty()) {
            return parsed.withHost("0.0.0.0");
        }
        return addressesOf(parsed.host()).isEmpty() ? parsed : parsed.withHost(singleAddressOf(parsed.host()));
    }

    /**
     * Validates the data path address: a host address, or an interface whose address may change later. Empty means to
     * use the advertise address, which is the only address that need not be assigned to this host, for example behind
     * NAT.
     */
    public static String dataPath(String requested, PeerAddress advertised) throws InvalidAddressException {
        if (requested.isEmpty()) {
            return "";
        }
        var address = addressesOf(requested).isEmpty() ? requested : singleAddressOf(requested);
        if (!isSpecificAddress(address) || all().stream().noneMatch(local -> local.address.equals(address))) {
            if (requested.equals(advertised.host())
                    && Ipv4Address.parse(requested).isPresent()) {
                return "";
            }
            throw new InvalidAddressException(
                    "invalid data path address " + requested
                            + ": specify an IPv4 address or interface name of this host; behind NAT, pass the public address as --advertise-addr");
        }
        return requested;
    }

    static boolean isSpecificAddress(String host) {
        try {
            return !InetAddress.ofLiteral(host).isAnyLocalAddress();
        } catch (IllegalArgumentException _) {
            return false;
        }
    }

    private static String singleAddressOf(String device) throws InvalidAddressException {
        var found = addressesOf(device);
        if (found.size() > 1) {
            throw new InvalidAddressException("interface " + device + " has more than one address ("
                    + String.join(
                            " and ", found.stream().map(DeviceAddress::address).toList()) + ")");
        }
        return found.getFirst().address;
    }

    private static String autodetect() throws InvalidAddressException {
        var all = all();
        if (all.isEmpty()) {
            return LOOPBACK;
        }
        var onDefaultRoute =
                defaultRouteInterface().map(HostAddresses::addressesOf).orElse(List.of());
        var candidates = onDefaultRoute.isEmpty() ? all : onDefaultRoute;
        if (candidates.size() == 1) {
            return candidates.getFirst().address;
        }
        var devices = candidates.stream().map(DeviceAddress::device).distinct().toList();
        var where = devices.size() == 1
                ? "on interface " + devices.getFirst() + " ("
                        + candidates.stream().map(DeviceAddress::address).collect(Collectors.joining(" and ")) + ")"
                : "on different interfaces ("
                        + candidates.stream()
                                .map(found -> found.address + " on " + found.device)
                                .collect(Collectors.joining(" and "))
                        + ")";
        throw new InvalidAddressException(
                "could not choose an IP address to advertise since this system has multiple addresses " + where
                        + " - specify one with --advertise-addr");
    }

    private static Optional<String> defaultRouteInterface() {
        try {
            return Underlay.defaultRouteInterface().map(NetworkInterface::getName);
        } catch (SocketException e) {
            return Optional.empty();
        }
    }

    /** Returns the host's addresses by which others may reach it. */
    public static List<String> reachableAddresses() {
        return all().stream().map(DeviceAddress::address).toList();
    }

    /** Skips bridges and their ports, which belong to containers. */
    private static List<DeviceAddress> all() {
        var found = new ArrayList<DeviceAddress>();
        try {
            for (var device : NetworkInterface.networkInterfaces().toList()) {
                if (device.isUp() && !device.isLoopback() && !isBridgeOrPort(device.getName())) {
                    found.addAll(addresses(device));
                }
            }
        } catch (SocketException e) {
            return List.of();
        }
        return List.copyOf(found);
    }

    private static boolean isBridgeOrPort(String device) {
        return Files.exists(INTERFACES.resolve(device).resolve("bridge"))
                || Files.exists(INTERFACES.resolve(device).resolve("brport"));
    }

    private static List<DeviceAddress> addressesOf(String name) {
        try {
            return NetworkInterface.networkInterfaces()
                    .filter(device -> device.getName().equals(name))
                    .flatMap(device -> addresses(device).stream())
                    .toList();
        } catch (SocketException e) {
            return List.of();
        }
    }

    private static List<DeviceAddress> addresses(NetworkInterface device) {
        return device.inetAddresses()
                .filter(Inet4Address.class::isInstance)
                .map(InetAddress::getHostAddress)
                .map(address -> new DeviceAddress(device.getName(), address))
                .toList();
    }
}
