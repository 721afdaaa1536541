/** The daemon's entry point and composition root. */
@NullMarked
package io.stackctl.node;

import org.jspecify.annotations.NullMarked;
