package io.stackctl.cli.framework;

import io.stackctl.wire.proto.RemovedContentMessage;
import java.util.ArrayList;
import java.util.List;

/** Prints the result of a removal: each removed name on stdout, then all errors together. */
public final class RemovalOutput {
    private RemovalOutput() {}

    public static void printResult(CommandContext context, List<RemovedContentMessage> results)
            throws CommandException {
        var errors = new ArrayList<String>();
        for (var result : results) {
            if (result.hasError()) {
                errors.add(result.getError());
            } else {
                context.printLine(result.getNameOrId());
            }
        }
        context.terminal().flush();
        if (!errors.isEmpty()) {
            throw CommandException.error(String.join("\n", errors));
        }
    }
}
