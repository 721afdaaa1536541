/** Enforces the rules of the source tree: purity of the core, direction of dependencies, and source hygiene. */
@NullMarked
package io.stackctl.architecture;

import org.jspecify.annotations.NullMarked;
