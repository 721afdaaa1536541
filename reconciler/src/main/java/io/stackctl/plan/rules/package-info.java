/** Checks of a requested spec that need no cluster state, shared by the manager and its clients. */
@NullMarked
package io.stackctl.plan.rules;

import org.jspecify.annotations.NullMarked;
