/**
 * End-to-end tests: the launchers of a built tree, a daemon in its own process, and a real Docker Engine. The entry
 * point is {@link io.stackctl.e2e.SingleNodeTest}.
 */
@NullMarked
package io.stackctl.e2e;

import org.jspecify.annotations.NullMarked;
