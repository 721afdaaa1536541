/**
 * Decides what to back up and when, which backups to keep, and which snapshot a restore writes to which node.
 * {@code BackupCoverage} finds data without backups; see {@code RepositoryDamage} for damaged ones.
 */
@NullMarked
package io.stackctl.backup;

import org.jspecify.annotations.NullMarked;
