/** Relays commands that clients run in task containers. */
@NullMarked
package io.stackctl.node.control.exec;

import org.jspecify.annotations.NullMarked;
