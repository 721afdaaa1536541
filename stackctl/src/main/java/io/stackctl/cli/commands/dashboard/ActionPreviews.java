package io.stackctl.cli.commands.dashboard;

import io.stackctl.cli.client.ClusterClient;
import io.stackctl.cli.client.connection.ClusterException;
import io.stackctl.cli.commands.stack.RevisionChanges;
import io.stackctl.spec.StackSpec;
import io.stackctl.template.Value;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Lists what an action would change, for its dialog. The lines are those of {@code history --changes}. */
final class ActionPreviews {
    private static final String REVISION = "[0-9]{1,9}";

    private final ClusterClient client;

    ActionPreviews(ClusterClient client) {
        this.client = client;
    }

    /**
     * Compares a {@code service} with its previous spec, or two revisions of a {@code stack}, {@code from} and {@code to}.
     * Revision 0 stands for what the stack runs now. Returns empty if the parameters name no such pair.
     */
    Optional<Value> changes(Map<String, String> parameters) throws ClusterException, InterruptedException {
        String service = parameters.getOrDefault("service", "");
        if (!service.isEmpty()) {
            return client.services(Optional.empty(), List.of(service)).services().stream()
                    .findFirst()
                    .flatMap(found -> found.previousSpec()
                            .map(previous ->
                                    RevisionChanges.edits(found.stackName().orElse(""), found.spec(), previous)))
                    .map(lines -> Value.of(lines.stream().map(" "::concat).toList()));
        }
        String stack = parameters.getOrDefault("stack", "");
        String from = parameters.getOrDefault("from", "");
        String to = parameters.getOrDefault("to", "");
        if (!from.matches(REVISION) || !to.matches(REVISION)) {
            return Optional.empty();
        }
        return Optional.of(Value.of(RevisionChanges.edits(spec(stack, from), spec(stack, to))));
    }

    private StackSpec spec(String stack, String revision) throws ClusterException, InterruptedException {
        long number = Long.parseLong(revision);
        return number == 0
                ? client.revisions().describe(stack)
                : client.revisions().describe(stack, number);
    }
}
