package io.stackctl.node.dataplane.rules;

import io.stackctl.node.dataplane.tunnel.HostProgram;
import java.io.IOException;
import java.net.NetworkInterface;
import java.nio.file.Files;
import java.nio.file.Path;

/** The veth pair through which the {@link InputGate} sends a packet into the host's network stack a second time. */
final class GateDevice {
    static final String SENDER = "vx-gate";
    static final String RECEIVER = "vx-gated";

    /** Both ends have this address, because a device without ARP sends to its own. */
    private static final String MAC = "02:4a:53:00:00:01";

    /** Reverse path filtering drops everything on a device without an address. Other programs ignore a loopback address. */
    private static final String ADDRESS = "127.74.83.1/32";

    private static final Path SETTINGS = Path.of("/proc/sys/net/ipv4/conf", RECEIVER);

    private GateDevice() {}

    /** Creates or repairs the pair, and returns the interface index of the sender. */
    static int ensure(HostProgram ip) throws IOException {
        var receiver = NetworkInterface.getByName(RECEIVER);
        if (receiver == null || !receiver.isUp()) {
            var create = "link add %1$s address %3$s type veth peer name %2$s address %3$s\n"
                    .formatted(SENDER, RECEIVER, MAC);
            var _ = ip.run(
                    (Files.exists(SETTINGS) ? "" : create) + """
                    link set %1$s arp off multicast off up
                    link set %2$s arp off multicast off up
                    address replace %3$s dev %2$s scope host
                    """.formatted(SENDER, RECEIVER, ADDRESS), "-batch", "-");
        }
        // The route to a client is never through this device, so only loose filtering works.
        set("rp_filter", "2");
        set("forwarding", "1");
        return Integer.parseInt(ip.list("-oneline", "link", "show", SENDER).split(":", 2)[0]);
    }

    private static void set(String setting, String value) throws IOException {
        if (!Files.readAllLines(SETTINGS.resolve(setting)).contains(value)) {
            Files.writeString(SETTINGS.resolve(setting), value);
        }
    }

    static void remove(HostProgram ip) throws IOException {
        if (Files.exists(SETTINGS)) {
            var _ = ip.run("", "link", "del", SENDER);
        }
    }
}
