/**
 * Overlay networks. On each node, a VXLAN device connects a network's bridge to its bridges on other nodes. The devices
 * neither learn nor flood: the managers publish the location of every address, and all nodes apply the same revision.
 */
@NullMarked
package io.stackctl.node.dataplane.tunnel;

import org.jspecify.annotations.NullMarked;
