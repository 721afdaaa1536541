/**
 * The node's side of diagnostics: probes the network paths to other nodes with real packets and checks its own host.
 * The managers decide which nodes probe each other and when, and a node responds only to the nodes that a manager has
 * listed.
 */
@NullMarked
package io.stackctl.node.agent.probe;

import org.jspecify.annotations.NullMarked;
