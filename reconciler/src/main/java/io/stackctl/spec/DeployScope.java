package io.stackctl.spec;

import java.util.List;

/**
 * The grant of the client with the deploy role that submitted a spec. Nodes check the spec's tasks against it.
 *
 * @param stacks patterns for stack names
 * @param allowances the arguments of {@code --allow}
 */
public record DeployScope(List<String> stacks, List<String> allowances) {
    /** The first log format that stores scopes. */
    public static final int FORMAT = 8;

    public DeployScope {
        stacks = List.copyOf(stacks);
        allowances = List.copyOf(allowances);
    }
}
