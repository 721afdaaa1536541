package io.stackctl.node.control.loop;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Ids;
import io.stackctl.reconcile.Observed;
import io.stackctl.reconcile.Tick;

/** The reconciler for one leader term, together with its cache from previous ticks. */
public interface TickSource {
    Tick tick(ClusterState state, Observed observed, Ids ids);
}
