package io.stackctl.node.member.peer;

import io.stackctl.cluster.reason.Advice;
import io.stackctl.node.dataplane.tunnel.Tunnels;
import io.stackctl.node.member.identity.NodeIdentity;
import io.stackctl.node.store.DurableFiles;
import io.stackctl.spec.Ipv4Address;
import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Detects that the host has lost an address at which other nodes expect it. Behind NAT, the host never has its
 * advertised address, so that address counts only once it has been seen on an interface.
 */
public final class LostAddressCheck {
    /** Tells whether the host has an address. */
    public interface Interfaces {
        boolean hasAddress(String address) throws IOException;
    }

    private final NodeIdentity identity;
    private final Path file;
    private final Interfaces interfaces;

    /**
     * {@code file} records the advertised address that was seen on an interface. The record is on disk because a host
     * usually loses its address during a reboot.
     */
    public LostAddressCheck(NodeIdentity identity, Path file, Interfaces interfaces) {
        this.identity = identity;
        this.file = file;
        this.interfaces = interfaces;
    }

    /**
     * Whether an interface of this host has the address. Ignores the WireGuard interface, which has a copy of the
     * node's address.
     */
    public static boolean isLocalAddress(String address) throws SocketException {
        return NetworkInterface.networkInterfaces()
                .filter(device -> !device.getName().equals(Tunnels.WIREGUARD))
                .flatMap(NetworkInterface::inetAddresses)
                .map(InetAddress::getHostAddress)
                .anyMatch(address::equals);
    }

    /** Describes the lost address and the remedy; empty if there is none, or if that cannot be determined. */
    public synchronized Optional<Advice> problem() {
        try {
            var advertised = identity.address().host();
            if (Ipv4Address.parse(advertised).isPresent() && isLost(advertised)) {
                return Optional.of(message(advertised, "advertised", "stackctl swarm update --advertise-addr ADDRESS"));
            }
            var dataPath = identity.dataPath();
            return Ipv4Address.parse(dataPath).isPresent() && !interfaces.hasAddress(dataPath)
                    ? Optional.of(message(dataPath, "data path", "stackctl swarm update --data-path-addr ADDRESS"))
                    : Optional.empty();
        } catch (IOException unknown) {
            return Optional.empty();
        }
    }

    private boolean isLost(String address) throws IOException {
        boolean seen = Files.exists(file) && Files.readString(file).equals(address);
        boolean present = interfaces.hasAddress(address);
        if (present && !seen) {
            Files.createDirectories(file.resolveSibling("."));
            DurableFiles.replace(file, address.getBytes(StandardCharsets.UTF_8));
        }
        return seen && !present;
    }

    private static Advice message(String address, String kind, String command) {
        return Advice.of(
                "the host no longer has its %s address %s, so other nodes cannot reach it".formatted(kind, address),
                "restore the address, or run on that host: " + command);
    }
}
