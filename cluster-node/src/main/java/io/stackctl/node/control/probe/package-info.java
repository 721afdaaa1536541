/** Asks nodes to test the network paths between them or to inspect their hosts, and combines the results. */
@NullMarked
package io.stackctl.node.control.probe;

import org.jspecify.annotations.NullMarked;
