/** Carries the input and output of container processes without loss, for slow clients and across broken connections. */
@NullMarked
package io.stackctl.node.agent.stream;

import org.jspecify.annotations.NullMarked;
