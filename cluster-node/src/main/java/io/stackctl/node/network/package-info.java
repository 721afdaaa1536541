/**
 * Container networking on one node. {@link io.stackctl.node.network.NodeNetwork} applies the desired node state to DNS,
 * load balancing and published ports.
 */
@NullMarked
package io.stackctl.node.network;

import org.jspecify.annotations.NullMarked;
