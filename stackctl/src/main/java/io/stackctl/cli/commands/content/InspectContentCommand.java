package io.stackctl.cli.commands.content;

import io.stackctl.cli.client.state.ContentKind;
import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.CommandException;
import io.stackctl.cli.framework.ExitCode;
import io.stackctl.cli.framework.InspectOptions;
import io.stackctl.cli.framework.SpecCustomizer;
import io.stackctl.cli.listing.ContentDetails;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;

/** {@code stackctl secret inspect} and {@code stackctl config inspect}. */
public final class InspectContentCommand implements Callable<Integer>, SpecCustomizer {
    private final CommandContext context;
    private final ContentKind kind;

    @Parameters(arity = "1..*", paramLabel = "NAME", description = "Names or IDs")
    private List<String> names = new ArrayList<>();

    @Mixin
    private final InspectOptions options = new InspectOptions();

    public InspectContentCommand(CommandContext context, ContentKind kind) {
        this.context = context;
        this.kind = kind;
    }

    @Override
    public void customize(CommandSpec spec) {
        ContentNames.setArgumentLabel(spec, kind);
    }

    @Override
    public Integer call() throws Exception {
        options.check();
        try (var client = context.connect()) {
            var response = client.contents(kind, names);
            context.print(options.print(
                    response.contents(),
                    content -> ContentDetails.of(kind, content),
                    content -> ContentDetails.pretty(kind, content)));
            if (!response.notFound().isEmpty()) {
                context.terminal().flush();
                var known = client.contents(kind, List.of()).contents();
                throw CommandException.error(String.join(
                        "\n",
                        response.notFound().stream()
                                .map(name -> ContentNames.notFoundMessage(kind, name, known))
                                .toList()));
            }
        }
        return ExitCode.SUCCESS.number();
    }
}
