package io.stackctl.spec;

import java.util.List;

/**
 * The permissions of the client that submitted a spec, if it has the {@code deploy} role. Nodes check the spec's tasks
 * against these permissions.
 *
 * @param stacks patterns for stack names
 * @param allowances the arguments of {@code --allow}
 */
public record DeployScope(List<String> stacks, List<String> allowances) {

    public DeployScope {
        stacks = List.copyOf(stacks);
        allowances = List.copyOf(allowances);
    }
}
