package io.stackctl.node.dataplane.rules;

import io.stackctl.cluster.reason.Advice;
import io.stackctl.node.dataplane.tunnel.HostProgram;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Optional;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks that the host forwards the packets of tasks. Only the cluster's own interfaces are repaired, because turning
 * forwarding on elsewhere makes the host a router against its operator's settings.
 */
public final class PacketForwarding {
    private static final Logger LOG = LoggerFactory.getLogger(PacketForwarding.class);
    private static final Path SETTINGS = Path.of("/proc/sys/net/ipv4");
    private static final String EFFECT = ", so tasks have no outbound traffic and published ports fail";
    private static final Pattern DROPS = Pattern.compile("hook forward .*policy drop");
    private static final Pattern MAY_ACCEPT = Pattern.compile("\\b(accept|jump|goto|vmap|queue|xt target)\\b");
    private static final Pattern ONLY_REPLIES = Pattern.compile("ct state (?!!=)(?!.*\\bnew\\b)");

    private final Optional<HostProgram> nft;

    public PacketForwarding(Optional<HostProgram> nft) {
        this.nft = nft;
    }

    /**
     * Describes what could not be repaired.
     *
     * @param clusterDevices the cluster's interfaces, which need not exist
     * @param uplink the interface of the default route
     */
    public Optional<Advice> problem(Collection<String> clusterDevices, Optional<String> uplink) throws IOException {
        if (isOff(SETTINGS.resolve("ip_forward"))) {
            return Optional.of(Advice.of(
                    "net.ipv4.ip_forward is off" + EFFECT,
                    "run sysctl net.ipv4.ip_forward=1, and correct the file in /etc/sysctl.d that turns it off"));
        }
        for (var device : clusterDevices) {
            if (isOff(setting(device))) {
                LOG.warn("another program turned off forwarding on {}; turning it on again", device);
                try {
                    Files.writeString(setting(device), "1");
                } catch (IOException refused) {
                    return Optional.of(disabledMessage(device));
                }
            }
        }
        var disabledUplink = uplink.filter(device -> isOff(setting(device)));
        return disabledUplink.isPresent() ? disabledUplink.map(PacketForwarding::disabledMessage) : droppingChain();
    }

    private static Advice disabledMessage(String device) {
        return Advice.of(
                "forwarding is off on " + device + EFFECT, "run sysctl net/ipv4/conf/" + device + "/forwarding=1");
    }

    private static Path setting(String device) {
        return SETTINGS.resolve("conf").resolve(device).resolve("forwarding");
    }

    private static boolean isOff(Path setting) {
        try {
            return Files.readAllLines(setting).contains("0");
        } catch (IOException gone) {
            return false;
        }
    }

    /**
     * Finds a chain that accepts no new connection at all, as in many sample nftables.conf files. A chain that accepts
     * some is assumed to be intended. The iptables table is skipped, because the engine's rules belong there.
     */
    private Optional<Advice> droppingChain() throws IOException {
        if (nft.isEmpty()) {
            return Optional.empty();
        }
        var tables = IncomingFilter.tables(nft.get().list("list", "chains"), "ip");
        tables.remove("ip filter");
        for (var table : tables.entrySet()) {
            for (var chain : IncomingFilter.chains(table.getValue()).entrySet()) {
                if (DROPS.matcher(chain.getValue()).find() && acceptsNothing(table.getKey(), chain.getKey())) {
                    return Optional.of(Advice.of(
                            "chain " + chain.getKey() + " of table " + table.getKey() + " drops all forwarded traffic"
                                    + EFFECT,
                            "remove the chain, or accept the traffic of the br-* and vx-* interfaces in it"));
                }
            }
        }
        return Optional.empty();
    }

    private boolean acceptsNothing(String table, String chain) throws IOException {
        var familyAndName = table.split(" ", 2);
        return nft.orElseThrow()
                .list("list", "chain", familyAndName[0], familyAndName[1], chain)
                .lines()
                .noneMatch(rule -> MAY_ACCEPT.matcher(rule).find()
                        && !ONLY_REPLIES.matcher(rule).find());
    }
}
