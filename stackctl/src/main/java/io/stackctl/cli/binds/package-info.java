/** Decides how a project's bind mounts are deployed on a cluster: as uploaded files, volumes, or paths on the node. */
@NullMarked
package io.stackctl.cli.binds;

import org.jspecify.annotations.NullMarked;
