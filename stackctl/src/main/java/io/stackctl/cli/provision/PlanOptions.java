package io.stackctl.cli.provision;

import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.CommandException;
import io.stackctl.cli.framework.Confirmation;
import java.util.List;
import picocli.CommandLine.Option;

/** Shows a plan, and decides whether it is applied. */
public final class PlanOptions {
    @Option(
            names = {"-y", "--yes"},
            description = "Do not prompt for confirmation")
    boolean yes;

    @Option(names = "--dry-run", description = "Check the hosts and show the plan, but change nothing")
    boolean dryRun;

    public boolean isSpecified() {
        return yes || dryRun;
    }

    boolean approve(CommandContext context, List<String> plan) throws CommandException {
        plan.forEach(context::printLine);
        if (!dryRun && !yes) {
            Confirmation.ask(context, "");
        }
        return !dryRun;
    }
}
