/** Rules that depend only on the revisions of a stack. */
@NullMarked
package io.stackctl.release.history;

import org.jspecify.annotations.NullMarked;
