package io.stackctl.plan;

import io.stackctl.release.RollbackPurpose;
import java.util.List;

/**
 * How to plan a requested rollback.
 *
 * @param allowPending whether to accept tasks that no known node can run
 * @param keepSecrets whether the services keep the secrets that they have now
 * @param accepted the tokens of the accepted hazards
 */
public record RollbackOptions(
        boolean allowPending, boolean keepSecrets, List<String> accepted, RollbackPurpose purpose) {
    public static final RollbackOptions DEFAULT =
            new RollbackOptions(false, false, List.of(), new RollbackPurpose.Latest());

    public RollbackOptions {
        accepted = List.copyOf(accepted);
    }
}
