/** Limits the effect of a bug in stackctl to one request, or to one stack or standalone service. */
@NullMarked
package io.stackctl.node.control.containment;

import org.jspecify.annotations.NullMarked;
