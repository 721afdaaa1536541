package io.stackctl.node.dataplane.dns;

import java.nio.file.Path;
import java.time.Duration;

/**
 * DNS server settings. Tests use other ports and shorter timeouts.
 *
 * @param resolvConf the file that lists the host's resolvers; reread when it changes
 * @param port the UDP and TCP port on which containers send queries
 * @param upstreamPort the port of the upstream resolvers
 * @param upstreamTimeout the timeout before the next resolver is tried
 * @param lastTimeout the timeout for the last or only resolver
 * @param queriesInFlight the maximum number of concurrent upstream queries
 */
public record DnsSettings(
        Path resolvConf,
        int port,
        int upstreamPort,
        Duration upstreamTimeout,
        Duration lastTimeout,
        int queriesInFlight) {
    /** Returns settings with port 53 on both sides and the limits in {@link DnsLimits}. */
    public static DnsSettings standard(Path resolvConf) {
        return new DnsSettings(
                resolvConf,
                53,
                53,
                DnsLimits.UPSTREAM_TIMEOUT,
                DnsLimits.LAST_UPSTREAM_TIMEOUT,
                DnsLimits.MAX_QUERIES_IN_FLIGHT);
    }
}
