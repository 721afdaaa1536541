/** The desired configuration: complete, validated, immutable specs. This package has no dependencies. */
@NullMarked
package io.stackctl.spec;

import org.jspecify.annotations.NullMarked;
