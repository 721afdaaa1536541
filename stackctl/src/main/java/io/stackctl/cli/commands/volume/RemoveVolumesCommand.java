package io.stackctl.cli.commands.volume;

import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.CommandException;
import io.stackctl.cli.framework.ExitCode;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code stackctl volume rm}. */
@Command(
        description = "Delete one or more volumes that no service uses, or their old copies",
        footerHeading = "%nExamples:%n",
        footer = {
            "  stackctl volume rm shop_data",
            "  stackctl volume rm --node node1 shop_data",
            "",
            "On a terminal, lists the copies and asks first."
        })
public final class RemoveVolumesCommand implements Callable<Integer> {
    private final CommandContext context;

    @Parameters(arity = "1..*", paramLabel = "VOLUME", description = "Volume names")
    private List<String> names = new ArrayList<>();

    @Option(names = "--node", paramLabel = "NODE", description = "Delete only the copy on this node")
    private String node = "";

    @Option(
            names = {"-a", "--all"},
            description = "Delete the copies on all nodes")
    private boolean all;

    @Option(
            names = {"-f", "--force"},
            description = "Do not ask, and do not error if the volume does not exist")
    private boolean force;

    @Option(
            names = {"-y", "--yes"},
            description = "Do not ask for confirmation")
    private boolean yes;

    public RemoveVolumesCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws Exception {
        if (all && !node.isEmpty()) {
            throw CommandException.error("--all and --node cannot be used together");
        }
        boolean confirm = !yes && !force && context.terminal().inIsTerminal();
        try (var client = context.connect()) {
            var listed = client.volumes().list(names, confirm);
            if (node.isEmpty()) {
                VolumeCopies.printWarnings(context, listed);
            }
            var selected = VolumeCopies.resolveNode(client, node);
            var removal = new VolumeRemoval(context, client);
            var errors = new ArrayList<String>();
            for (var name : names.stream().distinct().toList()) {
                var volume = VolumeCopies.findVolume(listed, name);
                var copies = volume.map(found -> VolumeCopies.removableOn(found, selected))
                        .orElse(List.of());
                if (copies.isEmpty() && !force) {
                    errors.add(VolumeCopies.notFoundMessage(name) + (node.isEmpty() ? "" : " on node " + node));
                } else if (copies.size() > 1 && !all) {
                    errors.add(VolumeCopies.ambiguousMessage(name, copies) + ", or all with --all");
                } else {
                    volume.ifPresent(found -> removal.add(found, copies));
                }
            }
            if (confirm) {
                removal.confirm();
            }
            removal.run(errors);
        }
        return ExitCode.SUCCESS.number();
    }
}
