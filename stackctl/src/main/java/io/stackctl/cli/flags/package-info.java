/**
 * The flags of {@code service create} and {@code service update}, and how each changes a spec. Flags are defined in
 * tables; start at {@link io.stackctl.cli.flags.ServiceFlags}.
 */
@NullMarked
package io.stackctl.cli.flags;

import org.jspecify.annotations.NullMarked;
