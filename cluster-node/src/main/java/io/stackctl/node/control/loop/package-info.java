/**
 * The control loop, which is the only writer of the cluster state: its queue, iterations and timer, and the publication
 * of its results.
 */
@NullMarked
package io.stackctl.node.control.loop;

import org.jspecify.annotations.NullMarked;
