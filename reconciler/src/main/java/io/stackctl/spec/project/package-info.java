/** The labels that carry a Compose project's semantics in its specs. The module does not export this package. */
@NullMarked
package io.stackctl.spec.project;

import org.jspecify.annotations.NullMarked;
