/** Runs restic, for managers and agents. */
@NullMarked
package io.stackctl.node.backup.restic;

import org.jspecify.annotations.NullMarked;
