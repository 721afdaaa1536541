package io.stackctl.cluster.reason;

/** Whether a node applies DNS and load balancer updates in time, and how the cluster treats it if it does not. */
public enum SyncState {
    IN_SYNC,

    /** Out of sync while another active node is in sync. The node gets no new tasks, and deploys do not wait for it. */
    EXCLUDED,

    /** Out of sync, like every other active node. Deploys wait for it. */
    AWAITED,
    /** Its host is shutting down, so it will apply no more updates soon. A node that then goes down keeps this value until it returns. */
    SHUTTING_DOWN
}
