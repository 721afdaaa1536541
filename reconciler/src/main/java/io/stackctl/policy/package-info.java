/** Decides what the {@code deploy} role may put in a spec, so that deploying a stack does not give root access to a node. */
@NullMarked
package io.stackctl.policy;

import org.jspecify.annotations.NullMarked;
