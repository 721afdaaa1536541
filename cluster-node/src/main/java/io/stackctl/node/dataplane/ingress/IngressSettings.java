package io.stackctl.node.dataplane.ingress;

import java.time.Duration;

/**
 * The proxy's timeouts and limits. Tests use smaller values.
 *
 * @param connectTimeout the connect timeout for one backend, after which the next is tried
 * @param hold how long a connection waits for a first backend, unless its port overrides it
 * @param heldOfPort the maximum waiting connections per port; further connections are closed
 * @param held the maximum waiting connections across all ports
 * @param connections the maximum open connections across all ports; further connections are closed
 * @param connectionsOfPort the maximum open connections per port; further connections wait in the kernel's backlog
 * @param bufferedBytes the total bytes buffered before each connection is limited to one small read
 * @param flowIdle the idle time after which a UDP flow expires
 * @param flowsOfPort the maximum UDP clients tracked per port
 */
public record IngressSettings(
        Duration connectTimeout,
        Duration hold,
        int heldOfPort,
        int held,
        int connections,
        int connectionsOfPort,
        long bufferedBytes,
        Duration flowIdle,
        int flowsOfPort) {
    /** Returns settings with the limits in {@link IngressLimits}. */
    public static IngressSettings standard() {
        return new IngressSettings(
                IngressLimits.CONNECT_TIMEOUT,
                IngressLimits.HOLD,
                IngressLimits.HELD_OF_PORT,
                IngressLimits.HELD,
                IngressLimits.CONNECTIONS,
                IngressLimits.CONNECTIONS_OF_PORT,
                IngressLimits.BUFFERS_BYTES,
                IngressLimits.FLOW_IDLE,
                IngressLimits.FLOWS_OF_PORT);
    }
}
