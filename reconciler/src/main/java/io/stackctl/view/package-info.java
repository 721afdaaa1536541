/**
 * Views derived from the cluster state: the desired state of each node, and what users are shown. Each view is a pure
 * function of the state. Start at {@link io.stackctl.view.DesiredNodeState}.
 */
@NullMarked
package io.stackctl.view;

import org.jspecify.annotations.NullMarked;
