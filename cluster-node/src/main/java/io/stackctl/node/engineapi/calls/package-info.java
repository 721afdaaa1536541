/** Connects the Engine API to the cluster. Changes are sent to the leader through the same calls that the CLI uses. */
@NullMarked
package io.stackctl.node.engineapi.calls;

import org.jspecify.annotations.NullMarked;
