package io.stackctl.cli.commands.volume;

import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.CommandException;
import io.stackctl.cli.framework.ExitCode;
import io.stackctl.cli.framework.InspectOptions;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code stackctl volume inspect}. */
@Command(
        description = "Display detailed information on one or more volumes and their copies",
        footerHeading = "%nExamples:%n",
        footer = {
            "  stackctl volume inspect --pretty shop_data",
            "  stackctl volume inspect -f '{{range .Copies}}{{.Node}} {{.Size}}{{end}}' shop_data"
        })
public final class InspectVolumesCommand implements Callable<Integer> {
    private final CommandContext context;

    @Parameters(arity = "1..*", paramLabel = "VOLUME", description = "Volume names")
    private List<String> names = new ArrayList<>();

    @Mixin
    private final InspectOptions options = new InspectOptions();

    public InspectVolumesCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws Exception {
        options.check();
        try (var client = context.connect()) {
            var listed = client.volumes().list(names, true);
            var found = names.stream()
                    .flatMap(name -> VolumeCopies.findVolume(listed, name).stream())
                    .toList();
            context.print(options.print(found, VolumeRows::details, VolumeRows::pretty));
            VolumeCopies.printWarnings(context, listed);
            context.terminal().flush();
            var missing = names.stream()
                    .filter(name -> VolumeCopies.findVolume(listed, name).isEmpty())
                    .map(VolumeCopies::notFoundMessage)
                    .toList();
            if (!missing.isEmpty()) {
                throw CommandException.error(String.join("\n", missing));
            }
        }
        return ExitCode.SUCCESS.number();
    }
}
