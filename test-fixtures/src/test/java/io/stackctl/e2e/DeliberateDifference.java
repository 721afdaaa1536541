package io.stackctl.e2e;

import java.util.List;

/**
 * A difference from Compose that {@code docs/projects.md} lists under the same topic.
 *
 * @param patterns regular expressions for the lines that {@link ComposeParityTest} would otherwise report
 */
record DeliberateDifference(String topic, List<String> patterns) {
    static final List<DeliberateDifference> ALL = List.of();

    DeliberateDifference(String topic, String... patterns) {
        this(topic, List.of(patterns));
    }
}
