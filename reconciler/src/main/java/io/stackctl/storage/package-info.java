/** What a task's mounts contain, for the planner and the reconciler. */
@NullMarked
package io.stackctl.storage;

import org.jspecify.annotations.NullMarked;
