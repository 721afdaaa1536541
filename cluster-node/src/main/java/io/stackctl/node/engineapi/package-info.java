/**
 * Serves the Docker Engine API on a socket on each node, for unmodified Docker clients. Swarm endpoints are served from
 * the cluster state, and all other requests are forwarded to the node's own engine.
 */
@NullMarked
package io.stackctl.node.engineapi;

import org.jspecify.annotations.NullMarked;
