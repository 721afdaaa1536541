/** Decides what to back up and when, which backups to keep, and which snapshot a restore writes to which node. */
@NullMarked
package io.stackctl.backup;

import org.jspecify.annotations.NullMarked;
