/** The labels that carry a Compose project's semantics in its specs. */
@NullMarked
package io.stackctl.spec.project;

import org.jspecify.annotations.NullMarked;
