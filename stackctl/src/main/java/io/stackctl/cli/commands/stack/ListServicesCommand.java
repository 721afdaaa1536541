package io.stackctl.cli.commands.stack;

import io.stackctl.cli.compose.LocalProject;
import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.CommandException;
import io.stackctl.cli.framework.ExitCode;
import io.stackctl.cli.framework.FilterOption;
import io.stackctl.cli.framework.ListOptions;
import io.stackctl.cli.framework.ProjectCommand;
import io.stackctl.cli.framework.StackNames;
import io.stackctl.cli.listing.ServiceRows;
import io.stackctl.report.ServiceState;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code stackctl services}. */
@Command(
        description = "List the services in the stack",
        footerHeading = "%nExamples:%n",
        footer = {"  stackctl services demo", "  stackctl services --filter mode=global demo"})
public final class ListServicesCommand implements Callable<Integer>, ProjectCommand {
    private final CommandContext context;

    private String stack = "";

    @Mixin
    private final ListOptions list = new ListOptions();

    @Mixin
    private final FilterOption filter = new FilterOption();

    public ListServicesCommand(CommandContext context) {
        this.context = context;
    }

    /** This is a setter because a reflective method call costs less startup time than reflective field access. */
    @Parameters(paramLabel = "STACK", description = "Name of the stack")
    void setStack(String name) {
        stack = name;
    }

    @Override
    public boolean defaultToProjectStack() throws CommandException {
        var project = LocalProject.stack(context);
        project.ifPresent(name -> stack = name);
        return project.isPresent();
    }

    @Override
    public Integer call() throws Exception {
        StackNames.check(stack);
        var filters = ServiceRows.filters(filter.flags);
        var listing = list.listing(ServiceRows.LAYOUT);
        try (var client = context.connect()) {
            var services = client.services(Optional.of(stack), List.of());
            var rows = ServiceRows.of(services, filters, context.terminal().outIsTerminal());
            ServiceState.quarantines(services.services())
                    .forEach(quarantine -> context.printNotice("WARNING: " + quarantine.explanation()));
            if (services.services().isEmpty()) {
                context.printNotice("Nothing found in stack: " + stack + StackNames.didYouMean(client, stack));
            } else {
                context.print(listing.print(rows));
            }
        }
        return ExitCode.SUCCESS.number();
    }
}
