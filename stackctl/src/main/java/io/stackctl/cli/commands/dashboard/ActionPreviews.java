package io.stackctl.cli.commands.dashboard;

import io.stackctl.cli.client.ClusterClient;
import io.stackctl.cli.client.connection.ClusterException;
import io.stackctl.cli.commands.stack.RevisionChanges;
import io.stackctl.release.SecretChanges;
import io.stackctl.spec.ServiceSpec;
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
     * Revision 0 stands for what the stack runs now. With {@code secrets=keep}, replaced secrets do not return. Returns empty if
     * the parameters name no such pair.
     */
    Optional<Value> changes(Map<String, String> parameters) throws ClusterException, InterruptedException {
        boolean keepsSecrets = parameters.getOrDefault("secrets", "").equals("keep");
        String service = parameters.getOrDefault("service", "");
        if (!service.isEmpty()) {
            return client.services(Optional.empty(), List.of(service)).services().stream()
                    .findFirst()
                    .flatMap(found -> found.previousSpec()
                            .map(previous -> RevisionChanges.edits(
                                    found.stackName().orElse(""),
                                    found.spec(),
                                    keepsSecrets ? SecretChanges.withSecretsOf(found.spec(), previous) : previous)))
                    .map(lines -> Value.of(lines.stream().map(" "::concat).toList()));
        }
        String stack = parameters.getOrDefault("stack", "");
        String from = parameters.getOrDefault("from", "");
        String to = parameters.getOrDefault("to", "");
        if (!from.matches(REVISION) || !to.matches(REVISION)) {
            return Optional.empty();
        }
        StackSpec current = spec(stack, from);
        StackSpec target = spec(stack, to);
        return Optional.of(
                Value.of(RevisionChanges.edits(current, keepsSecrets ? withSecretsOf(current, target) : target)));
    }

    private static StackSpec withSecretsOf(StackSpec current, StackSpec target) {
        List<ServiceSpec> services = target.services().stream()
                .map(restored -> current.services().stream()
                        .filter(running -> running.name().equals(restored.name()))
                        .findFirst()
                        .map(running -> SecretChanges.withSecretsOf(running, restored))
                        .orElse(restored))
                .toList();
        return target.withServices(services).withContents(current.secrets(), target.configs());
    }

    private StackSpec spec(String stack, String revision) throws ClusterException, InterruptedException {
        long number = Long.parseLong(revision);
        return number == 0
                ? client.revisions().describe(stack)
                : client.revisions().describe(stack, number);
    }
}
