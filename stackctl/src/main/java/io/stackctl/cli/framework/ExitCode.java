package io.stackctl.cli.framework;

/** The CLI's exit codes. Every command uses these; picocli's own code for usage errors is never returned. */
public enum ExitCode {
    SUCCESS(0),
    /** Usage, connection or internal error; a compose file with errors. */
    ERROR(1),
    /** A diff run with {@code --exit-code} found changes. */
    CHANGES(2),
    ROLLED_BACK(3),
    /** A deploy failed and was not rolled back. */
    FAILED(4),
    /** The wait timed out; the rollout continues in the cluster. */
    TIMEOUT(5),
    CANNOT_BE_PLACED(6),
    /** A lock is held, a plan is stale, or a newer deploy superseded this one. */
    CONFLICT(7),
    /** The change has a hazard that was not accepted, so nothing was changed. */
    HAZARD(8),
    INTERRUPTED(130);

    private final int number;

    ExitCode(int number) {
        this.number = number;
    }

    public int number() {
        return number;
    }
}
