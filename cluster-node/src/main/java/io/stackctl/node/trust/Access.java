package io.stackctl.node.trust;

/** Who may call a service on a node's port. */
public enum Access {
    /** Any caller, including a joining host that has no certificate. */
    ANYONE,
    /** A manager or worker of the cluster. */
    MEMBER,
    /** Any holder of a node certificate. A worker has no cluster state to check it against, so the service must authorize the node. */
    NODE_CERTIFICATE,
    /**
     * A node that is a manager in both its certificate and the cluster state, or an operator whose client certificate
     * is in the state. The client's role then decides which calls it may make.
     */
    OPERATOR,
    /**
     * A node with a manager certificate, unless the cluster state gives it another role. Used for services that
     * replicate the state, because a new manager's state is empty and an outdated manager may not know newer peers.
     */
    PEER
}
