/** Names the host paths that services bind. */
@NullMarked
package io.stackctl.convert.hostpath;

import org.jspecify.annotations.NullMarked;
