/**
 * Reads the host's routing tables and rules, to avoid their ranges when choosing subnets for cluster networks, and to
 * report conflicts.
 */
@NullMarked
package io.stackctl.node.dataplane.routes;

import org.jspecify.annotations.NullMarked;
