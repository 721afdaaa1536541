package io.stackctl.cli.commands.content;

import io.stackctl.cli.client.Responses.StoredContent;
import io.stackctl.cli.client.state.ContentKind;
import io.stackctl.diagnostic.Suggestion;
import java.util.List;
import java.util.Locale;
import picocli.CommandLine.Model.CommandSpec;

/** Suggestions and argument labels for the names of secrets and configs. */
final class ContentNames {
    private ContentNames() {}

    /** Returns an error such as {@code no such secret: db_pasword (did you mean db_password?)}. */
    static String notFoundMessage(ContentKind kind, String name, List<StoredContent> known) {
        var names = known.stream().map(StoredContent::name).toList();
        return "no such " + kind.noun() + ": " + name
                + Suggestion.nearest(name, names)
                        .map(suggestion -> " (did you mean " + suggestion + "?)")
                        .orElse("");
    }

    /**
     * Labels the arguments with the object kind, as in {@code secret rm SECRET}. Shell completion relies on that label.
     */
    static void setArgumentLabel(CommandSpec command, ContentKind kind) {
        for (var argument : List.copyOf(command.positionalParameters())) {
            command.remove(argument);
            command.addPositional(argument.toBuilder()
                    .paramLabel(kind.noun().toUpperCase(Locale.ROOT))
                    .build());
        }
    }
}
