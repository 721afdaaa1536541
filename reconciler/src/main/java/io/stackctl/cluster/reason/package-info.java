/**
 * Typed reasons for the state of cluster objects. Decisions use these types, never the text that describes them.
 *
 * <p>The parent package depends on this one, so reasons refer to objects by plain names and IDs.
 */
@NullMarked
package io.stackctl.cluster.reason;

import org.jspecify.annotations.NullMarked;
