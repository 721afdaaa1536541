/** The stored facts that separate lines of backups. The parent package depends on this one. */
@NullMarked
package io.stackctl.cluster.lineage;

import org.jspecify.annotations.NullMarked;
