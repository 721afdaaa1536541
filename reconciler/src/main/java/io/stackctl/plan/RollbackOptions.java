package io.stackctl.plan;

import java.util.List;

/**
 * How to plan a requested rollback.
 *
 * @param allowPending whether to accept tasks that no known node can run
 * @param keepSecrets whether the services keep the secrets that they have now
 * @param accepted the tokens of the accepted hazards
 * @param followsRefusal whether the same client's latest deploy of the stack was refused a short time ago
 */
public record RollbackOptions(
        boolean allowPending, boolean keepSecrets, List<String> accepted, boolean followsRefusal) {
    public static final RollbackOptions DEFAULT = new RollbackOptions(false, false, List.of(), false);

    public RollbackOptions {
        accepted = List.copyOf(accepted);
    }
}
