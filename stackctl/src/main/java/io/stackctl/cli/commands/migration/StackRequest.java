package io.stackctl.cli.commands.migration;

import io.stackctl.cli.client.DeploySource;
import io.stackctl.cli.client.Requests;
import io.stackctl.cli.compose.StackInput;
import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cluster.Bytes;
import io.stackctl.spec.NetworkSpec;
import io.stackctl.spec.StackSpec;
import java.util.Comparator;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Builds the deploy request for an imported stack. */
final class StackRequest {
    /** Before log format 9, only this message marks a revision as imported, so it must not change. */
    private static final String MESSAGE = "imported from a Docker swarm";

    private static final Bytes PLACEHOLDER = Bytes.of(new byte[] {' '});

    private StackRequest() {}

    /** {@code secrets} holds the contents of the stack's own secrets, by name. */
    static Requests.Deploy of(
            CommandContext context,
            ImportedStack imported,
            SortedMap<String, Bytes> secrets,
            SortedMap<String, String> credentials) {
        return of(context, imported, secrets, credentials, false);
    }

    private static Requests.Deploy of(
            CommandContext context,
            ImportedStack imported,
            SortedMap<String, Bytes> secrets,
            SortedMap<String, String> credentials,
            boolean allowPending) {
        var configs = new TreeMap<String, Bytes>();
        imported.configs().forEach((name, config) -> configs.put(name, config.content()));
        return new Requests.Deploy(
                imported.spec(),
                secrets,
                configs,
                false,
                // Use exactly the images that the old swarm runs.
                Requests.ResolveImage.NEVER,
                allowPending,
                StackInput.author(context),
                MESSAGE,
                Optional.empty(),
                credentials,
                // The old swarm may release its ports some time after it reports its tasks as stopped.
                new Requests.DeploySettings("", Optional.empty(), 0, Optional.empty(), true),
                DeploySource.UNKNOWN);
    }

    /**
     * Builds a request for planning only. It allows pending tasks and has placeholders for the secrets, which have not
     * been read yet.
     */
    static Requests.Deploy preview(CommandContext context, ImportedStack imported) {
        var secrets = new TreeMap<String, Bytes>();
        imported.secrets().keySet().forEach(name -> secrets.put(name, PLACEHOLDER));
        return of(context, withSharedNetworks(imported), secrets, new TreeMap<>(), true);
    }

    /**
     * Adds the shared networks to the stack. A real import creates them first, but in a preview they do not exist yet.
     */
    private static ImportedStack withSharedNetworks(ImportedStack imported) {
        var spec = imported.spec();
        var shared = imported.sharedNetworks();
        var merged = new StackSpec(
                spec.name(),
                spec.services(),
                Stream.concat(spec.networks().stream(), shared.stream())
                        .sorted(Comparator.comparing(NetworkSpec::name))
                        .toList(),
                spec.secrets(),
                spec.configs(),
                spec.externalNetworks().stream()
                        .filter(name -> shared.stream()
                                .noneMatch(network -> network.name().equals(name)))
                        .toList(),
                spec.externalSecrets(),
                spec.externalConfigs());
        return new ImportedStack(
                merged,
                imported.configs(),
                imported.secrets(),
                imported.sharedSecretsAndConfigs(),
                shared,
                imported.conflicts(),
                imported.notes());
    }
}
