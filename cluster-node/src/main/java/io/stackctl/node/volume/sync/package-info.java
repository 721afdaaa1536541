/** Keeps copies of volumes on another node up to date with rsync, for standbys and live moves. */
@NullMarked
package io.stackctl.node.volume.sync;

import org.jspecify.annotations.NullMarked;
