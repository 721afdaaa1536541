/** The stored facts that separate lines of backups. The parent package depends on this one, which is not exported. */
@NullMarked
package io.stackctl.cluster.lineage;

import org.jspecify.annotations.NullMarked;
