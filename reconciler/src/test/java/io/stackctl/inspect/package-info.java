/** Tests of the objects that {@code inspect} prints. */
@NullMarked
package io.stackctl.inspect;

import org.jspecify.annotations.NullMarked;
