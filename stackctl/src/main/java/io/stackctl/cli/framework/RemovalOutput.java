package io.stackctl.cli.framework;

import io.stackctl.cli.client.Responses.RemovalResult;
import java.util.ArrayList;
import java.util.List;

/** Prints the result of a removal: each removed name on stdout, then all errors together. */
public final class RemovalOutput {
    private RemovalOutput() {}

    public static void printResult(CommandContext context, List<RemovalResult> results) throws CommandException {
        var errors = new ArrayList<String>();
        for (var result : results) {
            if (result.error().isPresent()) {
                errors.add(result.error().get());
            } else {
                context.printLine(result.nameOrId());
            }
        }
        context.terminal().flush();
        if (!errors.isEmpty()) {
            throw CommandException.error(String.join("\n", errors));
        }
    }
}
