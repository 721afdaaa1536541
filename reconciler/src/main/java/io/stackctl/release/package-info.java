/**
 * The state machine of a stack's release: which state it is in ({@link io.stackctl.release.Release}), what each operation does in that state
 * ({@link io.stackctl.release.ReleaseOperation}), and which objects it needs ({@link io.stackctl.release.Claims}). The planners in {@code plan}
 * carry the transitions out.
 */
@NullMarked
package io.stackctl.release;

import org.jspecify.annotations.NullMarked;
