package io.stackctl.cli.commands.image;

import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.ExitCode;
import io.stackctl.cli.image.ImagePush;
import io.stackctl.cli.image.NodePlatforms;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code stackctl image push}. */
@Command(
        description = "Upload images from the local Docker Engine to the cluster, without a registry",
        footerHeading = "%nExamples:%n",
        footer = {
            "  stackctl image push shop/web:1",
            "  stackctl image push --stack shop --name shop/web:1 web:amd64 web:arm64",
            "",
            "Sends only the layers that the cluster lacks, and resumes an interrupted upload.",
            "The next deploy that names the image uses it instead of a registry's."
        })
public final class PushImagesCommand implements Callable<Integer> {
    private final CommandContext context;

    @Parameters(arity = "1..*", paramLabel = "IMAGE", description = "Images of the engine that the docker CLI uses")
    private List<String> images = new ArrayList<>();

    @Option(
            names = "--stack",
            paramLabel = "STACK",
            description = "The only stack that may use the images (default: every stack)")
    private String stack = "";

    @Option(
            names = "--name",
            paramLabel = "NAME",
            description = "The name in the cluster; several images become the platforms of one image")
    private String name = "";

    @Option(
            names = {"-q", "--quiet"},
            description = "Do not print progress")
    private boolean quiet;

    public PushImagesCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws Exception {
        context.useDockerEngine();
        try (var client = context.connect()) {
            var push = new ImagePush(context, client, quiet);
            var nodes = NodePlatforms.of(client.nodes().nodes());
            if (name.isEmpty()) {
                for (var image : images) {
                    context.printLine(
                            push.push(stack, image, List.of(image), nodes, true).reference());
                }
            } else {
                context.printLine(push.push(stack, name, images, nodes, true).reference());
            }
        }
        return ExitCode.SUCCESS.number();
    }
}
