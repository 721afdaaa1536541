/**
 * Loads compose files into one validated model. The phases are: read, interpolate variables, validate against the
 * schema, normalize to long syntax, merge, bind, and check references. The entry point is {@link
 * io.stackctl.compose.ComposeLoader}; {@link io.stackctl.compose.Files} and {@link io.stackctl.compose.Environment}
 * supply files and variables. {@code KeyEffects} warns about keys that have no effect.
 */
@NullMarked
package io.stackctl.compose;

import org.jspecify.annotations.NullMarked;
