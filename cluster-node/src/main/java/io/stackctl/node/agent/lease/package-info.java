/** Leases, which limit how long tasks may run without contact with the managers. */
@NullMarked
package io.stackctl.node.agent.lease;

import org.jspecify.annotations.NullMarked;
