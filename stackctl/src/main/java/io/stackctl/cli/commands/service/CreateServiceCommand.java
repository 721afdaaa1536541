package io.stackctl.cli.commands.service;

import io.stackctl.cli.compose.StackInput;
import io.stackctl.cli.flags.ServiceFlags;
import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.CommandException;
import io.stackctl.cli.framework.SpecCustomizer;
import io.stackctl.compose.model.ImageReference;
import io.stackctl.convert.NewService;
import io.stackctl.plan.Consent;
import io.stackctl.spec.Command;
import io.stackctl.spec.ServiceSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code stackctl service create}. Its flags are those of {@link ServiceFlags}. */
@picocli.CommandLine.Command(
        description = "Create a new service, print its ID and wait for it to converge",
        footerHeading = "%nExamples:%n",
        footer = {
            "  stackctl service create --replicas 1 --name helloworld alpine ping docker.com",
            "  stackctl service create --name redis --update-delay 10s -p 6379:6379 redis:7"
        })
public final class CreateServiceCommand implements Callable<Integer>, SpecCustomizer {
    private final CommandContext context;
    private final FlagValues flags = new FlagValues(ServiceFlags.createFlags());

    @Parameters(index = "0", paramLabel = "IMAGE", description = "Image to run")
    private String image = "";

    @Parameters(
            index = "1..*",
            arity = "0..*",
            paramLabel = "COMMAND",
            description = "Command and arguments (default: the image's command)")
    private List<String> arguments = new ArrayList<>();

    @Option(names = "--name", paramLabel = "NAME", description = "Service name (default: a generated name)")
    private String name = "";

    @Mixin
    private final ServiceOptions options = new ServiceOptions();

    public CreateServiceCommand(CommandContext context) {
        this.context = context;
    }

    /** Stops option parsing at the image, because the remaining arguments belong to the container. */
    @Override
    public void customize(CommandSpec spec) {
        flags.addTo(spec);
        spec.parser().stopAtPositional(true);
    }

    @Override
    public Integer call() throws Exception {
        var spec = flags.applyTo(baseSpec(), context.environment());
        var request = options.request(context, spec, true);
        try (var client = context.connect()) {
            var created = options.accept.submit(
                    context,
                    tokens ->
                            client.createService(request.withConsent(new Consent(tokens, StackInput.author(context)))));
            context.printLine(created.id());
            return new ServiceWait(context, client, options.wait)
                    .run("creation", created)
                    .number();
        }
    }

    private ServiceSpec baseSpec() throws CommandException {
        var reference = ImageReference.parse(image)
                .orElseThrow(() -> CommandException.error(
                        "invalid image reference: \"" + image + "\" is not a valid repository/tag"))
                .withTag();
        var spec = NewService.of(name.isEmpty() ? GeneratedNames.next() : name, reference);
        var container = spec.container();
        return spec.withContainer(container.withCommand(withArguments(container.command())));
    }

    private Command withArguments(Command command) {
        return new Command(
                command.entrypoint(),
                arguments,
                command.environment(),
                command.workingDirectory(),
                command.user(),
                command.groups(),
                command.tty(),
                command.openStdin(),
                command.init());
    }
}
