/** The stored state of standbys. The parent package depends on this one. */
@NullMarked
package io.stackctl.cluster.standby;

import org.jspecify.annotations.NullMarked;
