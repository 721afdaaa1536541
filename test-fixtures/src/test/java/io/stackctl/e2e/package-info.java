/**
 * The whole road, as users walk it: the launchers of a built tree, a daemon of its own process, a real engine. The entry
 * point is {@link io.stackctl.e2e.SingleNodeTest}.
 */
@NullMarked
package io.stackctl.e2e;

import org.jspecify.annotations.NullMarked;
