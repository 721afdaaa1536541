package io.stackctl.node.docker.network;

import io.stackctl.spec.Ipv4Address;
import io.stackctl.spec.Ipv6Address;
import io.stackctl.spec.Ipv6Subnet;
import io.stackctl.spec.Subnet;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Finds host addresses that conflict with a subnet. The engine silently creates a network whose subnet is already in
 * use on the host, and packets then take whichever route came first.
 */
final class HostSubnetConflicts {
    private HostSubnetConflicts() {}

    /**
     * Describes an interface that has an address in the subnet, such as {@code eth0 has 10.20.0.7}.
     *
     * @param ignoredDevice the network's own interface, which is ignored
     */
    static Optional<String> userOf(Subnet subnet, String ignoredDevice) {
        return userOf(
                ignoredDevice,
                address -> Ipv4Address.parse(address).filter(subnet::contains).isPresent());
    }

    /** Describes an interface that has an address in the IPv6 subnet. */
    static Optional<String> userOf(Ipv6Subnet subnet, String ignoredDevice) {
        return userOf(
                ignoredDevice,
                address -> Ipv6Address.parse(address).filter(subnet::contains).isPresent());
    }

    private static Optional<String> userOf(String ignoredDevice, Predicate<String> isInside) {
        try {
            return NetworkInterface.networkInterfaces()
                    .filter(device -> !device.getName().equals(ignoredDevice))
                    .flatMap(device -> device.inetAddresses()
                            // Strip the zone ID from an IPv6 address.
                            .map(address -> address.getHostAddress().replaceFirst("%.*", ""))
                            .filter(isInside)
                            .map(address -> device.getName() + " has " + address))
                    .findFirst();
        } catch (SocketException unreadable) {
            // A host without interfaces has no conflicting address.
            return Optional.empty();
        }
    }
}
