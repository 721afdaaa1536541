package io.stackctl.cli.compose;

import io.stackctl.cli.client.ClusterClient;
import io.stackctl.cli.client.connection.ClusterException;
import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.CommandException;
import io.stackctl.report.ServiceState;
import io.stackctl.view.RememberedDeploys;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.Option;

/** The options that select compose and environment files, for a command that keeps stdin for another use. */
public final class FileSelection {
    @Option(
            names = {"-c", "--compose-file"},
            paramLabel = "FILE",
            description = "Path to a compose file; repeat to merge several files (default: the project's files)")
    private List<String> files = new ArrayList<>();

    @Option(
            names = "--env-file",
            paramLabel = "FILE",
            description = "File of variables for interpolation, used instead of .env; may be repeated")
    private List<String> envFiles = new ArrayList<>();

    public static FileSelection of(List<String> files, List<String> envFiles) {
        var selection = new FileSelection();
        selection.files.addAll(files);
        selection.envFiles.addAll(envFiles);
        return selection;
    }

    public boolean hasFiles() {
        return !files.isEmpty();
    }

    /** If no compose file is named, returns those from which the service was last deployed, provided that they are here. */
    public FileSelection orRemembered(CommandContext context, ClusterClient client, ServiceState service)
            throws ClusterException, InterruptedException {
        if (hasFiles() || service.stackName().isEmpty()) {
            return this;
        }
        return client.rememberedDeploys().stream()
                .filter(record -> service.stackName().get().equals(record.stack()))
                .map(record -> new RememberedDeploys(
                        record.stack(),
                        record.sources().stream()
                                .filter(source -> source.services().contains(service.shortName()))
                                .toList(),
                        List.of(),
                        List.of()))
                .flatMap(record -> RememberedFiles.findIfCertain(context, record, !envFiles.isEmpty()).stream())
                .findFirst()
                .map(found -> of(found.composeFiles(), envFiles.isEmpty() ? found.envFiles() : envFiles))
                .orElse(this);
    }

    /** The files are read several times, so a pipe would appear empty after the first. */
    public void requireRegularFiles() throws CommandException {
        List<String> names = Stream.concat(files.stream(), envFiles.stream())
                .flatMap(name -> Files.exists(Path.of(name)) ? Stream.of(name) : Arrays.stream(name.split(",", -1)))
                .toList();
        for (String name : names) {
            if (!name.equals("/dev/null") && !Files.isRegularFile(Path.of(name))) {
                throw CommandException.error("cannot read " + name
                        + ": --compose-file and --env-file need an existing file here, and not stdin or a pipe");
            }
        }
    }

    ComposeFileOption applyTo(ComposeFileOption option) {
        option.files().addAll(files);
        option.envFiles().addAll(envFiles);
        return option;
    }
}
