/** Decides which role may make which client call, and for which stacks. */
@NullMarked
package io.stackctl.node.control.access;

import org.jspecify.annotations.NullMarked;
