package io.stackctl.node.dataplane.rules;

import io.stackctl.spec.Ipv4Address;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** The addresses at which external clients reach this host. They are looked up once, on first use. */
final class PublishedHostAddresses implements Supplier<List<Ipv4Address>> {
    private final List<BridgeRules> bridges;
    private Optional<List<Ipv4Address>> cached = Optional.empty();

    /** {@code bridges} are our bridges, which are excluded because they carry the virtual IPs. */
    PublishedHostAddresses(List<BridgeRules> bridges) {
        this.bridges = bridges;
    }

    @Override
    public List<Ipv4Address> get() {
        cached = cached.or(() -> Optional.of(scan()));
        return cached.orElseThrow();
    }

    private List<Ipv4Address> scan() {
        try {
            return NetworkInterface.networkInterfaces()
                    .filter(device ->
                            bridges.stream().noneMatch(bridge -> bridge.name().equals(device.getName())))
                    .flatMap(NetworkInterface::inetAddresses)
                    .filter(address -> !address.isLoopbackAddress())
                    .flatMap(address -> Ipv4Address.parse(address.getHostAddress()).stream())
                    .toList();
        } catch (SocketException unreadable) {
            return List.of();
        }
    }
}
