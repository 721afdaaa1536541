package io.stackctl.cli.compose;

import io.stackctl.cli.client.connection.ClusterException;
import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.CommandHint;
import io.stackctl.compose.ComposeDialect;
import io.stackctl.plan.Hazard;
import io.stackctl.view.RememberedDeploys;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Finds the command that deploys with the right files, for a deploy that was refused because of its files.
 *
 * @param read the files that the refused deploy was given or has recalled
 */
record SafeCommand(
        CommandContext context, String stack, Optional<RememberedDeploys> remembered, ComposeFileOption read) {
    /** Returns the failure itself if it is about something else, or no such command would work here. */
    ClusterException addTo(ClusterException refused) {
        List<Hazard> hazards = new ArrayList<>(refused.hazards());
        Hazard first = hazards.stream()
                .filter(hazard -> hazard.kind() == Hazard.Kind.INPUT)
                .findFirst()
                .orElse(null);
        Optional<String> remedy =
                first == null ? Optional.empty() : withLastFiles().or(() -> withoutOverride(first.subject()));
        if (first == null || remedy.isEmpty()) {
            return refused;
        }
        hazards.remove(first);
        hazards.addFirst(new Hazard(first.kind(), first.subject(), first.harm(), List.of(remedy.get())));
        return new ClusterException(
                refused.reason(),
                String.valueOf(refused.getMessage()),
                refused.details(),
                refused.violations(),
                hazards);
    }

    private Optional<String> withLastFiles() {
        CommandHint typed = context.typedCommand();
        CommandHint bare = typed.without("--compose-file", "--env-file");
        return remembered
                .flatMap(record -> RememberedFiles.findIfCertain(context, record, false))
                .filter(files -> files.missingEnvFiles().isEmpty()
                        && !bare.equals(typed)
                        && !(files.composeFiles().equals(read.files())
                                && files.envFiles().equals(read.envFiles())))
                .map(_ -> "To deploy with the files of the last deploy, run: "
                        + bare.without("--project").withOperands(List.of(stack)).text());
    }

    private Optional<String> withoutOverride(String subject) {
        var found = new ComposeInput(context, read, ComposeDialect.PROJECT);
        return Optional.of(found.foundFiles())
                .filter(files ->
                        found.hasFoundOverride() && Path.of(files.getLast()).endsWith(subject))
                .map(files -> "To deploy without it, run: "
                        + context.typedCommand()
                                .withOption("--compose-file", files.getFirst())
                                .text());
    }
}
