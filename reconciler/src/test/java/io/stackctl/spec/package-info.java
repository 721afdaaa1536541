/** Table-driven tests of individual spec values. */
@NullMarked
package io.stackctl.spec;

import org.jspecify.annotations.NullMarked;
