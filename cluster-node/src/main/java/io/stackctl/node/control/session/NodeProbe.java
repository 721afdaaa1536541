package io.stackctl.node.control.session;

import io.stackctl.cluster.NodeId;
import io.stackctl.node.control.loop.ControlLoop;
import io.stackctl.node.control.loop.Message;
import io.stackctl.node.probe.ProbeResult;
import io.stackctl.node.trust.PeerAddress;
import io.stackctl.wire.retry.Deadline;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * Probes the host of a node whose session has ended. A refused connection means that the host is up and the daemon is
 * expected back. No response means that the host is lost, even if its daemon announced a graceful stop. The probe
 * repeats until it is told to stop or times out.
 */
final class NodeProbe implements Runnable {
    private final NodeId node;
    private final PeerAddress address;
    private final Duration interval;
    private final Duration timeout;
    private final ControlLoop loop;
    private final BooleanSupplier shouldStop;

    /**
     * Creates the probe.
     *
     * @param timeout how long to keep probing
     * @param shouldStop whether to stop, because the node is back or this manager is no longer responsible for it
     */
    NodeProbe(
            NodeId node,
            PeerAddress address,
            Duration interval,
            Duration timeout,
            ControlLoop loop,
            BooleanSupplier shouldStop) {
        this.node = node;
        this.address = address;
        this.interval = interval;
        this.timeout = timeout;
        this.loop = loop;
        this.shouldStop = shouldStop;
    }

    @Override
    public void run() {
        var deadline = Deadline.after(timeout);
        try {
            while (!shouldStop.getAsBoolean() && !deadline.hasExpired()) {
                loop.post(new Message.Probed(node, ProbeResult.probe(address)));
                TimeUnit.NANOSECONDS.sleep(interval.toNanos());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
