/** Decides when volumes are copied to another node, and when that copy replaces them. See ADR 43. */
@NullMarked
package io.stackctl.standby;

import org.jspecify.annotations.NullMarked;
