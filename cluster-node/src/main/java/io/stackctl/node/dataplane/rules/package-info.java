/**
 * The node's nftables table: virtual IPs, published ports, the resolver's port and access control for traffic between
 * nodes. {@link io.stackctl.node.dataplane.rules.NodeRules} describes the desired rules, and {@link
 * io.stackctl.node.dataplane.rules.Firewall} keeps the kernel in sync with them.
 */
@NullMarked
package io.stackctl.node.dataplane.rules;

import org.jspecify.annotations.NullMarked;
