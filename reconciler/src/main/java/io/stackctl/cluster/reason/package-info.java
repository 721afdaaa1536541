/**
 * Typed reasons for the state of cluster objects. Decisions use these types, never the text that describes them.
 *
 * <p>The parent package depends on this one, so reasons refer to objects by plain names and IDs. The package is not
 * exported: an exported type that has a reason in a public signature needs {@code @SuppressWarnings("exports")}.
 */
@NullMarked
package io.stackctl.cluster.reason;

import org.jspecify.annotations.NullMarked;
