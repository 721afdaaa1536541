package io.stackctl.node.dataplane.ingress;

import java.time.Duration;

/**
 * The proxy's timeouts and limits. Tests use smaller values.
 *
 * @param connectTimeout the connect timeout for one backend, after which the next is tried
 * @param holdTimeout how long a connection waits for a first backend, unless its port overrides it
 * @param maxHeldPerPort the maximum waiting connections per port; further connections are closed
 * @param maxHeld the maximum waiting connections across all ports
 * @param maxConnections the maximum open connections across all ports; further connections are closed
 * @param maxConnectionsPerPort the maximum open connections per port; further connections wait in the kernel's backlog
 * @param maxBufferedBytes the total bytes buffered before each connection is limited to one small read
 * @param flowIdleTimeout the idle time after which a UDP flow expires
 * @param maxFlowsPerPort the maximum UDP clients tracked per port
 */
public record IngressSettings(
        Duration connectTimeout,
        Duration holdTimeout,
        int maxHeldPerPort,
        int maxHeld,
        int maxConnections,
        int maxConnectionsPerPort,
        long maxBufferedBytes,
        Duration flowIdleTimeout,
        int maxFlowsPerPort) {
    /** Returns settings with the limits in {@link IngressLimits}. */
    public static IngressSettings standard() {
        return new IngressSettings(
                IngressLimits.CONNECT_TIMEOUT,
                IngressLimits.HOLD_TIMEOUT,
                IngressLimits.MAX_HELD_PER_PORT,
                IngressLimits.MAX_HELD,
                IngressLimits.MAX_CONNECTIONS,
                IngressLimits.MAX_CONNECTIONS_PER_PORT,
                IngressLimits.MAX_TOTAL_BUFFER_BYTES,
                IngressLimits.FLOW_IDLE_TIMEOUT,
                IngressLimits.MAX_FLOWS_PER_PORT);
    }
}
