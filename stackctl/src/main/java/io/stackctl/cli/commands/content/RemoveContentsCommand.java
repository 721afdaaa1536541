package io.stackctl.cli.commands.content;

import io.stackctl.cli.client.state.ContentKind;
import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.ExitCode;
import io.stackctl.cli.framework.RemovalOutput;
import io.stackctl.cli.framework.SpecCustomizer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;

/** {@code stackctl secret rm} and {@code stackctl config rm}. Each object is removed independently. */
public final class RemoveContentsCommand implements Callable<Integer>, SpecCustomizer {
    private final CommandContext context;
    private final ContentKind kind;

    @Parameters(arity = "1..*", paramLabel = "NAME", description = "Names or IDs")
    private List<String> names = new ArrayList<>();

    public RemoveContentsCommand(CommandContext context, ContentKind kind) {
        this.context = context;
        this.kind = kind;
    }

    @Override
    public void customize(CommandSpec spec) {
        ContentNames.setArgumentLabel(spec, kind);
    }

    @Override
    public Integer call() throws Exception {
        try (var client = context.connect()) {
            RemovalOutput.printResult(context, client.remove(kind, names));
        }
        return ExitCode.SUCCESS.number();
    }
}
