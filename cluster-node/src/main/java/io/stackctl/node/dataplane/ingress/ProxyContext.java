package io.stackctl.node.dataplane.ingress;

import io.stackctl.node.io.EventLoops;
import io.stackctl.node.limits.FairLimit;
import java.util.concurrent.atomic.AtomicReference;

/** State shared by all published ports of one proxy. */
record ProxyContext(
        EventLoops loops,
        IngressSettings settings,
        OpenConnections open,
        BufferBudget budget,
        FairLimit connections,
        FairLimit held,
        AtomicReference<Transit> transit) {
    ProxyContext(EventLoops loops, IngressSettings settings) {
        this(
                loops,
                settings,
                new OpenConnections(),
                new BufferBudget(settings.bufferedBytes()),
                new FairLimit(settings.connections()),
                new FairLimit(settings.held()),
                new AtomicReference<>(Transit.NONE));
    }
}
