/** Runs backups and restores on the leader, and reads a whole cluster back from a repository. */
@NullMarked
package io.stackctl.node.backup.manager;

import org.jspecify.annotations.NullMarked;
