/** Serves the volume commands: lists the volumes of all nodes, and relays their data. */
@NullMarked
package io.stackctl.node.control.volume;

import org.jspecify.annotations.NullMarked;
