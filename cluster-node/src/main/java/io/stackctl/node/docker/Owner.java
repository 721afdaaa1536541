package io.stackctl.node.docker;

import io.stackctl.cluster.ClusterId;
import io.stackctl.cluster.NodeId;

/**
 * The cluster and node that own a container or network. Both IDs must match, because one engine may serve nodes of
 * several clusters.
 */
public record Owner(ClusterId cluster, NodeId node) {}
