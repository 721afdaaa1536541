package io.stackctl.cluster.reason;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A container outside the cluster that keeps a task's volume mounted for writing. It travels as a task warning, which
 * managers of every version store, so the warning's sentence is a stored format and must not change.
 */
public record ForeignWriter(String container, String volume) {
    private static final Pattern SENTENCE =
            Pattern.compile("container (\\S+), which is not part of the cluster, can write to volume (\\S+)");

    public static Optional<ForeignWriter> of(TaskWarning warning) {
        Matcher match = SENTENCE.matcher(warning.text());
        return match.matches() ? Optional.of(new ForeignWriter(match.group(1), match.group(2))) : Optional.empty();
    }

    public TaskWarning warning() {
        return TaskWarning.other(
                "container " + container + ", which is not part of the cluster, can write to volume " + volume);
    }
}
