/** The agent's connection to the managers. */
@NullMarked
package io.stackctl.node.agent.link;

import org.jspecify.annotations.NullMarked;
