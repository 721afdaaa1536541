package io.stackctl.cli.commands.backup;

import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.ExitCode;
import io.stackctl.cli.transfer.TransferProgress;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code stackctl backup verify}. */
@Command(
        description = "Read all data of a backup, to check that it is intact",
        footerHeading = "%nExamples:%n",
        footer = {"  stackctl backup verify shop", "  stackctl backup verify --repository offsite"})
public final class VerifyBackupCommand implements Callable<Integer> {
    private final CommandContext context;

    @Parameters(
            arity = "0..1",
            paramLabel = "STACK|VOLUME|SERVICE",
            description = "Check its newest backup (default: check whole repositories)")
    private String target = "";

    @Mixin
    private final SelectorOptions selection = new SelectorOptions();

    @Option(
            names = {"-q", "--quiet"},
            description = "Suppress progress output")
    private boolean quiet;

    public VerifyBackupCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws Exception {
        var selector = selection.selector(context, target);
        try (var client = context.connect();
                var progress = new TransferProgress(context, quiet, 0)) {
            client.backups().verify(selector, progress);
        }
        return ExitCode.SUCCESS.number();
    }
}
