package io.stackctl.cli.framework;

import io.stackctl.cli.client.ClusterClient;
import io.stackctl.cli.client.connection.ClusterException;
import io.stackctl.diagnostic.Suggestion;

/** Validates stack names and suggests corrections. */
public final class StackNames {
    private static final String WHITESPACE_AND_QUOTES = " \t\n\u000B\f\r'\"";

    private StackNames() {}

    /** Like Docker, rejects only a name that consists entirely of whitespace and quotes. */
    public static void check(String name) throws CommandException {
        for (int index = 0; index < name.length(); index++) {
            if (WHITESPACE_AND_QUOTES.indexOf(name.charAt(index)) < 0) {
                return;
            }
        }
        throw CommandException.error("invalid stack name: \"" + name + "\"");
    }

    /** Returns a hint such as {@code (did you mean demo?)} if a stack has a similar name. */
    public static String didYouMean(ClusterClient client, String name) throws ClusterException, InterruptedException {
        var names =
                client.stacks().stream().map(summary -> summary.stack().name()).toList();
        return Suggestion.nearest(name, names)
                .map(suggestion -> " (did you mean " + suggestion + "?)")
                .orElse("");
    }
}
