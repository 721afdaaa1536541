/**
 * Container networking on one node. {@link io.stackctl.node.dataplane.NodeNetwork} applies the desired node state to
 * the subpackages: DNS, tunnels, nftables rules, connection tracking and the fallback proxy. {@code HostNetworkChecks}
 * checks the host's firewall, forwarding and routes.
 */
@NullMarked
package io.stackctl.node.dataplane;

import org.jspecify.annotations.NullMarked;
