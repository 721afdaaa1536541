package io.stackctl.cli.commands.backup;

import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.ExitCode;
import io.stackctl.cli.transfer.ArchiveOutput;
import io.stackctl.cli.transfer.TransferProgress;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code stackctl backup export}. */
@Command(
        description = "Download a service's newest dump",
        footerHeading = "%nExamples:%n",
        footer = {
            "  stackctl backup export -o app.dump shop_db",
            "  stackctl backup export --at 2d shop_db | pg_restore --list"
        })
public final class ExportDumpCommand implements Callable<Integer> {
    private final CommandContext context;

    @Parameters(paramLabel = "SERVICE", description = "Service whose x-backup command wrote the dump")
    private String target = "";

    @Option(
            names = {"-o", "--output"},
            paramLabel = "FILE",
            description = "Write to a new file instead of stdout")
    private String file = ArchiveOutput.STDOUT;

    @Mixin
    private final SelectorOptions selection = new SelectorOptions();

    @Option(
            names = {"-q", "--quiet"},
            description = "Suppress progress output")
    private boolean quiet;

    public ExportDumpCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws Exception {
        var selector = selection.selector(context, target);
        ArchiveOutput.write(context, file, dump -> {
            try (var client = context.connect();
                    var progress = new TransferProgress(context, quiet, 0)) {
                client.backups().export(selector, dump, progress);
            }
        });
        return ExitCode.SUCCESS.number();
    }
}
