/** Upper bounds for the counts in a spec, enforced by the compose loader, the CLI and the manager. */
@NullMarked
package io.stackctl.spec.limits;

import org.jspecify.annotations.NullMarked;
