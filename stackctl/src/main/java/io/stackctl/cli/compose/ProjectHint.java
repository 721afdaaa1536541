package io.stackctl.cli.compose;

import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.CommandHint;
import java.util.List;

/** Restates a {@code deploy}, {@code up} or {@code diff} for the Compose project in the working directory. */
public final class ProjectHint {
    public static final String WITHOUT_PRUNE =
            "Only a deploy of the whole project can remove orphans, so this line has no --prune.";

    private ProjectHint() {}

    /** Reads the operands as services, as Compose does, unless {@code --service} shows that they name a stack. */
    public static String of(CommandHint typed) {
        CommandHint hint = typed.withFlag("--project");
        if (!typed.has("--service") || typed.operands().size() != 1) {
            hint = hint.withoutStack();
            for (String service : typed.operands()) {
                hint = hint.withOption("--service", service);
            }
        }
        if (!hint.has("--service")) {
            // Without a service, there is no dependency to leave out, and the option is refused.
            return hint.without("--no-deps").text();
        }
        return hint.without("--prune").text() + (hint.has("--prune") ? "\n" + WITHOUT_PRUNE : "");
    }

    /** Offers a line only if every operand is a service, because one of them could be meant as the stack. */
    public static String forExtraOperands(CommandContext context) {
        CommandHint typed = context.typedCommand();
        var files = FileSelection.of(typed.values("--compose-file"), typed.values("--env-file"));
        boolean onlyServices =
                typed.operands().stream().allMatch(name -> LocalProject.isOnlyService(context, files, name));
        return "To deploy only some services, name each with --service" + (onlyServices ? ":\n  " + of(typed) : "");
    }

    /** The same command for a stack of the given name. */
    static String forNewStack(CommandHint typed, String name) {
        return of(typed.withOperands(List.of()).withVariable("COMPOSE_PROJECT_NAME", name));
    }

    public static String inThisDirectory(CommandHint typed) {
        return "For a Compose project in this directory, run: " + of(typed);
    }
}
