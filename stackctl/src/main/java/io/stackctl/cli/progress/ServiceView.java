package io.stackctl.cli.progress;

/**
 * One service's line in the view of a stack.
 *
 * @param done how many of the {@code desired} slots have converged
 * @param replicaCount the replica count as in {@code stackctl services}, or the completed tasks once all have completed
 * @param shown the mark and the count for people; scripts keep {@code mark} and {@code replicaCount}
 * @param progress how far an update, a scale-down or a job has come, such as {@code 1 of 3 updated}; empty otherwise
 * @param state the state in one or two words
 * @param detail what is missing, or what changed, in the words that JSON and JUnit reports have
 * @param change what the plan changes in the service; may be empty
 * @param note what the service waits for, or how it finished; may be empty
 * @param lastingNote the note without a countdown, for output that is not redrawn
 * @param monitored whether all tasks are up, but the rollout has not ended
 */
public record ServiceView(
        String name,
        Mark mark,
        int done,
        int desired,
        String replicaCount,
        Shown shown,
        String progress,
        String state,
        String detail,
        String change,
        String note,
        String lastingNote,
        boolean monitored) {
    /** The state of a paused rollout in JSON. People read "failed" if a failure paused it. */
    static final String PAUSED = "paused";

    /** The status symbol. It conveys the status without color. */
    public enum Mark {
        DONE("✔"),
        MOVING("⠹"),
        WAITING("⏸"),
        UNCHANGED("·"),
        FAILED("✘");

        private final String symbol;

        Mark(String symbol) {
            this.symbol = symbol;
        }

        public String symbol() {
            return symbol;
        }
    }

    public record Shown(Mark mark, String replicaCount) {}

    /** For a service that is up again after a rollback that another service caused. */
    ServiceView shownAsDone() {
        var finished = new Shown(Mark.DONE, shown.replicaCount());
        return new ServiceView(
                name, mark, done, desired, replicaCount, finished, progress, state, detail, change, "", "", monitored);
    }

    /** Returns the count and the state, such as {@code 3/3 updating (1 of 3 updated)}. */
    String summary() {
        String word = mark == Mark.FAILED && state.equals(PAUSED) ? "failed" : state;
        return mark == Mark.UNCHANGED ? word : shown.replicaCount() + " " + word + progressSuffix();
    }

    /**
     * Describes what the service is still waiting for, such as {@code web 3/3 (1 of 3 updated), task 2 on node-b: starting}.
     */
    String waitingFor() {
        String reason = monitored ? "monitoring the new tasks" : lastingNote;
        return name + " " + shown.replicaCount() + progressSuffix() + (reason.isEmpty() ? "" : ", " + reason);
    }

    boolean isAwaited() {
        return monitored || (shown.mark() != Mark.DONE && shown.mark() != Mark.UNCHANGED);
    }

    private String progressSuffix() {
        return progress.isEmpty() ? "" : " (" + progress + ")";
    }
}
