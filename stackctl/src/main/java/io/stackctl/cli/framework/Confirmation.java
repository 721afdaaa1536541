package io.stackctl.cli.framework;

import java.io.IOException;
import java.util.List;
import java.util.Locale;

/** Prompts for confirmation before a destructive action. */
public final class Confirmation {
    private static final int MAX_RESPONSE_BYTES = 64;

    private Confirmation() {}

    /** Prompts on a terminal, unless the user has already {@code confirmed}. Otherwise only prints the text. */
    public static void requireOnTerminal(CommandContext context, boolean confirmed, String text)
            throws CommandException {
        if (confirmed || !context.terminal().inIsTerminal()) {
            context.printNotice(text);
            return;
        }
        require(context, text);
    }

    /** Prints the text and names the cluster, reads a line from stdin, and fails unless that is yes. */
    public static void require(CommandContext context, String text) throws CommandException {
        ask(context, text + "\nThis affects " + context.describeCluster() + ".");
    }

    /** Like {@link #require}, for a command that names its own hosts and so may not affect the selected cluster. */
    public static void ask(CommandContext context, String text) throws CommandException {
        if (!agrees(context, text)) {
            throw CommandException.error("not confirmed, so nothing was changed; use --yes to skip the prompt");
        }
    }

    /** Prints the text, and returns whether the next line of stdin is yes. */
    static boolean agrees(CommandContext context, String text) {
        context.printNotice(text);
        context.terminal().err().print("Are you sure you want to continue? [y/N] ");
        context.terminal().flush();
        var input = new StringBuilder();
        try {
            var in = context.terminal().in();
            for (int next = in.read();
                    next >= 0 && next != '\n' && input.length() < MAX_RESPONSE_BYTES;
                    next = in.read()) {
                input.append((char) next);
            }
        } catch (IOException _) {
            input.setLength(0);
        }
        if (!context.terminal().inIsTerminal()) {
            context.printNotice("");
        }
        return List.of("y", "yes").contains(input.toString().strip().toLowerCase(Locale.ROOT));
    }
}
