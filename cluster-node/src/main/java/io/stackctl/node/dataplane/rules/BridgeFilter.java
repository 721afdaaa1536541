package io.stackctl.node.dataplane.rules;

import io.stackctl.node.dataplane.tunnel.HostProgram;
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

    /** {@code port} is the port's directory below the bridge's {@code brif}. */
    static void enableHairpin(HostProgram ip, Path port) throws IOException {
        if (isOff(port.resolve("hairpin_mode"))) {
            ip.runBatch(List.of("link set " + port.getFileName() + " type bridge_slave hairpin on"));
        }
    }

    private static boolean isOff(Path option) throws IOException {
        return !Files.readString(option).strip().equals("1");
    }
}
