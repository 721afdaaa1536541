package io.stackctl.node.dataplane.rules;

/** Which connections the engine's firewall allows when the node's nftables table routes them between networks. */
public enum Forwarding {
    /** All connections. */
    ALL,
    /** Only packets with stackctl's connection mark, and none into an internal network. */
    MARKED,
    /** None. Only the host itself can reach its containers, so all traffic must be proxied. */
    NONE
}
