package io.stackctl.node.dataplane.ingress;

import io.stackctl.node.io.EventLoops;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;

/** State shared by all published ports of one proxy. */
record ProxyContext(
        EventLoops loops,
        IngressSettings settings,
        OpenConnections open,
        BufferBudget budget,
        AtomicInteger connections,
        AtomicInteger held,
        AtomicReference<Transit> transit) {
    ProxyContext(EventLoops loops, IngressSettings settings) {
        this(
                loops,
                settings,
                new OpenConnections(),
                new BufferBudget(settings.bufferedBytes()),
                new AtomicInteger(),
                new AtomicInteger(),
                new AtomicReference<>(Transit.NONE));
    }
}
