/** The largest counts that a spec may ask for, checked by the compose reader, the CLI and the manager alike. */
@NullMarked
package io.stackctl.spec.limits;

import org.jspecify.annotations.NullMarked;
