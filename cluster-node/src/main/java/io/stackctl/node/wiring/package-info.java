/** Connects the volume, image and backup features to the manager and the agent, which do not depend on them. */
@NullMarked
package io.stackctl.node.wiring;

import org.jspecify.annotations.NullMarked;
