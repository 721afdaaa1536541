package io.stackctl.cli.commands.content;

import io.stackctl.cli.client.state.ContentKind;
import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.CommandTreeNode;
import java.util.List;
import java.util.function.BiFunction;
import picocli.CommandLine.Model.CommandSpec;

/** The subcommands shared by secrets and configs, which differ only in their help texts. */
public final class ContentCommands {
    private ContentCommands() {}

    public static List<CommandTreeNode> of(ContentKind kind) {
        String noun = kind.noun();
        return List.of(
                branch(
                        List.of("create"),
                        kind,
                        CreateContentCommand::new,
                        "Create a " + noun + " from a file or stdin and print its ID",
                        "  stackctl " + noun + " create --label tier=front site.conf ./site.conf",
                        "  printf %s \"$PASSWORD\" | stackctl " + noun + " create db_password -"),
                branch(
                        List.of("ls", "list"),
                        kind,
                        ListContentsCommand::new,
                        "List " + noun + "s",
                        "  stackctl " + noun + " ls",
                        "  stackctl " + noun + " ls --filter name=db -q"),
                branch(
                        List.of("inspect"),
                        kind,
                        InspectContentCommand::new,
                        "Display detailed information on one or more " + noun + "s"
                                + (kind == ContentKind.SECRET ? " (the secret value is never shown)" : ""),
                        "  stackctl " + noun + " inspect db_password",
                        "  stackctl " + noun + " inspect --format '{{.Spec.Name}}' db_password"),
                branch(
                        List.of("rm", "remove"),
                        kind,
                        RemoveContentsCommand::new,
                        "Remove one or more " + noun + "s",
                        "  stackctl " + noun + " rm db_password"));
    }

    private static CommandTreeNode branch(
            List<String> names,
            ContentKind kind,
            BiFunction<CommandContext, ContentKind, Object> factory,
            String description,
            String... examples) {
        return new CommandTreeNode(
                names,
                context -> {
                    var spec = CommandSpec.forAnnotatedObject(factory.apply(context, kind));
                    spec.usageMessage()
                            .description(description)
                            .footerHeading("%nExamples:%n")
                            .footer(escaped(examples));
                    return spec;
                },
                List.of());
    }

    /** Escapes percent signs, because picocli treats a footer as a format string. */
    private static String[] escaped(String... lines) {
        return List.of(lines).stream().map(line -> line.replace("%", "%%")).toArray(String[]::new);
    }
}
