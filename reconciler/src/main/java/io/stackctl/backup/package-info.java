/** Decides what to back up and when, which backups to keep, and what a restore puts where. */
@NullMarked
package io.stackctl.backup;

import org.jspecify.annotations.NullMarked;
