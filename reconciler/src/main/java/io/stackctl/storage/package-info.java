/** What a task's mounts contain, for the planner and the reconciler. The module does not export this package. */
@NullMarked
package io.stackctl.storage;

import org.jspecify.annotations.NullMarked;
