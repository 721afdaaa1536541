package io.stackctl.cli.compose;

import io.stackctl.cli.framework.CommandException;
import io.stackctl.spec.StackSpec;

/** Gives tests in other packages the steps that the CLI applies to a project after resolving its binds. */
public final class ProjectSpecs {
    private ProjectSpecs() {}

    public static StackSpec complete(StackSpec stack) {
        try {
            return StackInput.withProjectBehavior(HostSharing.of(stack).apply(true, _ -> {}));
        } catch (CommandException e) {
            throw new AssertionError("the CLI refuses the project", e);
        }
    }
}
