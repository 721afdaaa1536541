package io.stackctl.node.dataplane.rules;

import io.stackctl.node.dataplane.tunnel.HostProgram;
import io.stackctl.node.io.NetlinkMessages;
import io.stackctl.node.io.NetlinkSocket;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Manages br_netfilter, which passes traffic between containers on one bridge through the firewall. Without it,
 * responses from a virtual IP would come from the task's address. It is enabled only on our bridges, because enabling
 * it globally would put the host's virtual machines behind the host's firewall.
 */
final class BridgeFilter {
    private static final String MODULE = "br_netfilter";
    private static final Path SETTINGS = Path.of("/proc/sys/net/bridge");

    /** The size of {@code ifinfomsg}, the place of its interface index, and constants of rtnetlink(7). */
    private static final int LINK_BYTES = 16;

    private static final int INDEX_OFFSET = 4;
    private static final byte AF_BRIDGE = 7;
    private static final int RTM_SETLINK = 19;
    private static final int IFLA_PROTINFO = 12;
    private static final int IFLA_BRPORT_MODE = 4;

    private BridgeFilter() {}

    /** Loads the module if it is not loaded yet, and in that case disables it globally. */
    static boolean ensureLoaded() {
        if (Files.isDirectory(SETTINGS)) {
            return true;
        }
        var modprobe = HostProgram.find("modprobe");
        if (modprobe.isEmpty()) {
            return false;
        }
        try {
            var _ = modprobe.get().run("", MODULE);
            for (var family : new String[] {"iptables", "ip6tables", "arptables"}) {
                Files.writeString(SETTINGS.resolve("bridge-nf-call-" + family), "0");
            }
            return Files.isDirectory(SETTINGS);
        } catch (IOException unavailable) {
            return false;
        }
    }

    /**
     * Sets a bridge option such as {@code nf_call_iptables} to 1. Options are read from /sys, which is cheap, but
     * written through netlink, because /sys is read-only in some system containers.
     *
     * @param bridge the bridge's directory below /sys/class/net
     */
    static void enable(HostProgram ip, Path bridge, String option) throws IOException {
        if (isOff(bridge.resolve("bridge").resolve(option))) {
            ip.runBatch(List.of("link set " + bridge.getFileName() + " type bridge " + option + " 1"));
        }
    }

    /**
     * {@code port} is the port's directory below the bridge's {@code brif}. This does not use {@code ip}, which would
     * have to start again for each new container, because it caches the indexes of interfaces.
     */
    static void enableHairpin(Path port) throws IOException {
        if (!isOff(port.resolve("hairpin_mode"))) {
            return;
        }
        int index =
                Integer.parseInt(Files.readString(port.resolve("../ifindex")).strip());
        byte[] link = NetlinkMessages.nativeOrderBuffer(LINK_BYTES)
                .put(0, AF_BRIDGE)
                .putInt(INDEX_OFFSET, index)
                .array();
        byte[] mode =
                NetlinkMessages.nested(IFLA_PROTINFO, NetlinkMessages.attribute(IFLA_BRPORT_MODE, new byte[] {1}));
        try (var socket = new NetlinkSocket(NetlinkSocket.ROUTE)) {
            int errno = socket.exchange(NetlinkMessages.request(
                            RTM_SETLINK, NetlinkMessages.ACKNOWLEDGE, 0, NetlinkMessages.concat(link, mode)))
                    .errno();
            if (errno != 0) {
                throw new IOException("the kernel refused to enable hairpin mode on " + port.getFileName() + " (errno "
                        + errno + ")");
            }
        }
    }

    private static boolean isOff(Path option) throws IOException {
        return !Files.readString(option).strip().equals("1");
    }
}
