package io.stackctl.node.dataplane.rules;

import io.stackctl.node.dataplane.tunnel.ConnectionMark;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Firewall problems that only the host's operator can fix.
 *
 * @param droppingChains third-party chains that may drop DNS or tunnel traffic, one user-facing line each
 * @param closeWaitTimeout the kernel's timeout for half-closed connections; empty if our own rules set the timeout
 * @param conntrackError why the kernel denies the daemon access to the connection tracking table
 */
public record FirewallFaults(
        List<String> droppingChains, Optional<Duration> closeWaitTimeout, Optional<String> conntrackError) {
    public static final FirewallFaults NONE = new FirewallFaults(List.of(), Optional.empty(), Optional.empty());

    /** The nftables rule that lets all stackctl traffic through a third-party chain that would otherwise drop it. */
    public static final String ACCEPT_RULE = "ct mark and %s == %s accept"
            .formatted(ConnectionMark.text(ConnectionMark.MASK), ConnectionMark.text(ConnectionMark.OURS));

    public FirewallFaults {
        droppingChains = List.copyOf(droppingChains);
    }
}
