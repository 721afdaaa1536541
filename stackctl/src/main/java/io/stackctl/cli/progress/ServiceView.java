package io.stackctl.cli.progress;

/**
 * One service's line in the view of a stack.
 *
 * @param done how many of the {@code desired} slots have converged
 * @param replicaCount the replica count as in {@code stackctl services}, or the completed tasks once all have completed
 * @param progress how far an update, a scale-down or a job has come, such as {@code 1 updated}; empty otherwise
 * @param state the state in one or two words
 * @param detail what is missing, or what changed
 * @param finalDetail the detail without a restart countdown, for a frame that stays on the screen
 */
public record ServiceView(
        String name,
        Mark mark,
        int done,
        int desired,
        String replicaCount,
        String progress,
        String state,
        String detail,
        String finalDetail) {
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

    /** Returns the count and the state, such as {@code 3/3 updating (1 updated)}. */
    String summary() {
        String word = mark == Mark.FAILED && state.equals(PAUSED) ? "failed" : state;
        return mark == Mark.UNCHANGED ? word : replicaCount + " " + word + progressSuffix();
    }

    /**
     * Describes what the service is still waiting for, such as {@code web 3/3 (1 updated), task 2 on node-b: starting}.
     */
    String waitingFor() {
        return name + " " + replicaCount + progressSuffix() + (detail.isEmpty() ? "" : ", " + detail);
    }

    private String progressSuffix() {
        return progress.isEmpty() ? "" : " (" + progress + ")";
    }
}
