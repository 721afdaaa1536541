package io.stackctl.node.dataplane.ingress;

import io.stackctl.node.io.EventLoops;
import io.stackctl.node.limits.FairLimit;
import java.util.concurrent.atomic.AtomicReference;

/** State shared by all published ports of one proxy. */
record ProxyContext(
        EventLoops loops,
        IngressSettings settings,
        OpenConnections openConnections,
        BufferBudget budget,
        FairLimit connectionLimit,
        FairLimit holdLimit,
        AtomicReference<Transit> transit) {
    ProxyContext(EventLoops loops, IngressSettings settings) {
        this(
                loops,
                settings,
                new OpenConnections(),
                new BufferBudget(settings.maxBufferedBytes()),
                new FairLimit(settings.maxConnections()),
                new FairLimit(settings.maxHeld()),
                new AtomicReference<>(Transit.NONE));
    }
}
