package io.stackctl.cli.commands.content;

import io.stackctl.cli.client.Requests;
import io.stackctl.cli.client.state.ContentKind;
import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.CommandException;
import io.stackctl.cli.framework.ExitCode;
import io.stackctl.cli.framework.FileErrors;
import io.stackctl.cli.framework.Limits;
import io.stackctl.cluster.Bytes;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code stackctl secret create} and {@code stackctl config create}. The content is never printed. */
public final class CreateContentCommand implements Callable<Integer> {
    private final CommandContext context;
    private final ContentKind kind;

    @Parameters(index = "0", paramLabel = "NAME", description = "Name of the new secret or config")
    private String name = "";

    @Parameters(index = "1", paramLabel = "file|-", description = "File to read the content from, or - for stdin")
    private String file = "";

    @Option(
            names = {"-l", "--label"},
            paramLabel = "KEY=VALUE",
            description = "Labels to set")
    private List<String> labels = new ArrayList<>();

    @Option(
            names = "--template-driver",
            paramLabel = "DRIVER",
            description = "Template driver for expanding the content; only golang is supported")
    private String templateDriver = "";

    @Option(
            names = {"-d", "--driver"},
            paramLabel = "DRIVER",
            description = "Secret driver (not supported: secrets are kept in the cluster's own store)")
    private String driver = "";

    public CreateContentCommand(CommandContext context, ContentKind kind) {
        this.context = context;
        this.kind = kind;
    }

    @Override
    public Integer call() throws Exception {
        if (!driver.isEmpty()) {
            throw CommandException.error("secret driver " + driver
                    + " is not available: secrets are kept in the cluster's own encrypted store; omit --driver");
        }
        Bytes content = read();
        int sizeLimit = switch (kind) {
            case SECRET -> Limits.SECRET_SIZE_LIMIT;
            case CONFIG -> Limits.CONFIG_SIZE_LIMIT;
        };
        if (content.size() == 0 || content.size() >= sizeLimit) {
            throw CommandException.error(
                    kind.noun() + " data must be larger than 0 and less than " + sizeLimit + " bytes");
        }
        try (var client = context.connect()) {
            context.printLine(client.create(kind, new Requests.Content(name, labels(), content, templateDriver)));
        }
        return ExitCode.SUCCESS.number();
    }

    /**
     * Reads at most one byte more than the largest allowed secret or config, which is enough to detect an oversized
     * file.
     */
    private Bytes read() throws CommandException {
        boolean standardInput = file.equals("-");
        try (InputStream in = standardInput ? context.terminal().in() : Files.newInputStream(Path.of(file))) {
            return Bytes.of(in.readNBytes(Limits.CONFIG_SIZE_LIMIT));
        } catch (IOException failure) {
            throw FileErrors.unreadableSecret(kind.noun(), failure);
        }
    }

    private SortedMap<String, String> labels() {
        var parsed = new TreeMap<String, String>();
        for (String label : labels) {
            int equals = label.indexOf('=');
            parsed.put(equals < 0 ? label : label.substring(0, equals), equals < 0 ? "" : label.substring(equals + 1));
        }
        return parsed;
    }
}
