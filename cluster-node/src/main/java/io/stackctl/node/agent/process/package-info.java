/** The kernel's view of container processes and ports, and a monotonic clock. */
@NullMarked
package io.stackctl.node.agent.process;

import org.jspecify.annotations.NullMarked;
