package io.stackctl.cli.progress;

import java.util.Optional;

/**
 * One service's line in the view of a stack.
 *
 * @param done how many of the {@code wanted} slots have converged
 * @param state the state in one or two words
 * @param detail what is missing, or what changed
 */
public record ServiceView(String name, Mark mark, int done, int wanted, String state, String detail) {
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

    /** Returns counts such as {@code 2/4}; empty for an unchanged service. */
    Optional<String> counts() {
        return mark == Mark.UNCHANGED ? Optional.empty() : Optional.of(done + "/" + wanted);
    }
}
