/** Has nodes try out the ways between them or look at their machines, and puts together what they found. */
@NullMarked
package io.stackctl.node.control.probe;

import org.jspecify.annotations.NullMarked;
