/** What {@code stackctl run} adds to a stack and its history. */
@NullMarked
package io.stackctl.release.run;

import org.jspecify.annotations.NullMarked;
