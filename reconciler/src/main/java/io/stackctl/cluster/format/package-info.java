/** What each log format added.  The parent package depends on this one, so formats are plain numbers. */
@NullMarked
package io.stackctl.cluster.format;

import org.jspecify.annotations.NullMarked;
