/**
 * Converts the compose model to a complete stack spec: prefixes names, resolves references and fills in every default.
 * The entry point is {@link io.stackctl.convert.StackConverter}.
 */
@NullMarked
package io.stackctl.convert;

import org.jspecify.annotations.NullMarked;
