package io.stackctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.regex.Pattern;

/** Reads the options that a refusal offers for accepting its hazards. */
final class PrintedTokens {
    private static final Pattern OPTION = Pattern.compile("--accept (\\S+)");

    private PrintedTokens() {}

    /** Returns the options as {@code --accept=TOKEN}. There must be at least one. */
    static List<String> options(String refusal) {
        List<String> options = OPTION.matcher(refusal)
                .results()
                .map(match -> "--accept=" + match.group(1))
                .distinct()
                .toList();
        assertThat(options).as(refusal).isNotEmpty();
        return options;
    }
}
