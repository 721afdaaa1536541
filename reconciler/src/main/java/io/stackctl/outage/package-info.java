/** Finds out from the rehearsal of a plan which services will be unavailable, and which setting would avoid that. */
@NullMarked
package io.stackctl.outage;

import org.jspecify.annotations.NullMarked;
