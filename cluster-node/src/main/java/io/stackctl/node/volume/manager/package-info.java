/** Serves the volume commands: lists the volumes of all nodes, and relays their data. */
@NullMarked
package io.stackctl.node.volume.manager;

import org.jspecify.annotations.NullMarked;
