/** Decides what becomes of a project's binds on a cluster: uploaded files, volumes, or paths on the node. */
@NullMarked
package io.stackctl.cli.binds;

import org.jspecify.annotations.NullMarked;
