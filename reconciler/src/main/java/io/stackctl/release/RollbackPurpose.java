package io.stackctl.release;

import java.util.Optional;

/** Which release a rollback that names no revision is meant to undo. */
public sealed interface RollbackPurpose {
    /** The stack's latest release, as when a person types the command. */
    record Latest() implements RollbackPurpose {}

    /** {@code --to previous}: the same, whoever calls and whatever was refused since. */
    record Previous() implements RollbackPurpose {}

    /** The release of the caller's last deploy, which was refused, and so has none. */
    record RefusedDeploy() implements RollbackPurpose {}

    /** The release of a pipeline's job. {@code commit} is empty if the job does not know its commit. */
    record OwnRelease(Optional<String> commit) implements RollbackPurpose {}
}
