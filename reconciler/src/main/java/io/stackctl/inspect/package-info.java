/**
 * Renders cluster objects in the format of the Docker Engine API, for {@code inspect} and for tools that use that API.
 */
@NullMarked
package io.stackctl.inspect;

import org.jspecify.annotations.NullMarked;
