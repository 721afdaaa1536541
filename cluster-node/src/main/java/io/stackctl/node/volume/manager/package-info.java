/**
 * Serves the volume commands: lists the volumes of all nodes, and relays their data. {@code StandbyScheduler} copies
 * standbys, and {@code LiveMove} moves a volume that is in use.
 */
@NullMarked
package io.stackctl.node.volume.manager;

import org.jspecify.annotations.NullMarked;
