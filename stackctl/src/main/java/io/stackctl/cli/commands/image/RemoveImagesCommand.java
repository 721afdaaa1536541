package io.stackctl.cli.commands.image;

import io.stackctl.cli.client.connection.ClusterException;
import io.stackctl.cli.client.connection.ClusterException.Reason;
import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.CommandException;
import io.stackctl.cli.framework.ExitCode;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code stackctl image rm}. */
@Command(
        description = "Remove one or more images that no retained revision uses",
        footerHeading = "%nExamples:%n",
        footer = {"  stackctl image rm shop/web:1", "  stackctl image rm --stack shop 3f2a9c01b7de"})
public final class RemoveImagesCommand implements Callable<Integer> {
    private final CommandContext context;

    @Parameters(arity = "1..*", paramLabel = "IMAGE", description = "Image names, IDs or references")
    private List<String> images = new ArrayList<>();

    @Option(names = "--stack", paramLabel = "STACK", description = "The stack that the images belong to")
    private String stack = "";

    @Option(
            names = {"-f", "--force"},
            description = "Untag an image that is in use, and do not error if an image does not exist")
    private boolean force;

    public RemoveImagesCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws Exception {
        var errors = new ArrayList<String>();
        try (var client = context.connect()) {
            for (var image : images.stream().distinct().toList()) {
                try {
                    client.images().remove(stack, image, force);
                    context.printLine(image);
                } catch (ClusterException failure) {
                    if (failure.reason() != Reason.NOT_FOUND && failure.reason() != Reason.REFUSED) {
                        throw failure;
                    }
                    if (failure.reason() == Reason.REFUSED || !force) {
                        errors.add(String.valueOf(failure.getMessage()));
                    } else {
                        // As in Docker, --force changes only the exit code. The message may say that --stack is
                        // missing.
                        context.printNotice("warning: " + failure.getMessage());
                    }
                }
            }
        }
        context.terminal().flush();
        if (!errors.isEmpty()) {
            throw CommandException.error(String.join("\n", errors));
        }
        return ExitCode.SUCCESS.number();
    }
}
