/**
 * The state machine of a stack's release: its current state ({@link io.stackctl.release.Release}), what each operation
 * does in that state ({@link io.stackctl.release.ReleaseOperation}), and which objects the release needs ({@link
 * io.stackctl.release.ReservedSpecs}). The planners in {@code plan} perform the transitions.
 */
@NullMarked
package io.stackctl.release;

import org.jspecify.annotations.NullMarked;
