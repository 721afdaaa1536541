package io.stackctl.cli.compose;

import io.stackctl.spec.StackSpec;

/** Gives tests in other packages the steps that the CLI applies to a project after resolving its binds. */
public final class ProjectSpecs {
    private ProjectSpecs() {}

    public static StackSpec complete(StackSpec stack) {
        return StackInput.withProjectBehavior(HostSharing.of(stack).withColocationLabels());
    }
}
