package io.stackctl.cli.migration;

import io.stackctl.cli.client.Requests;
import io.stackctl.cli.command.CommandContext;
import io.stackctl.cli.compose.StackInput;
import io.stackctl.cluster.Bytes;
import io.stackctl.spec.NetworkSpec;
import io.stackctl.spec.StackSpec;
import java.util.Comparator;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** What the managers are asked for an imported stack. */
final class StackRequest {
    private static final Bytes UNKNOWN = Bytes.of(new byte[] {' '});

    private StackRequest() {}

    /** {@code secrets}: what the stack's own hold, by name. */
    static Requests.Deploy of(
            CommandContext context,
            ImportedStack imported,
            SortedMap<String, Bytes> secrets,
            SortedMap<String, String> logins) {
        return of(context, imported, secrets, logins, false);
    }

    private static Requests.Deploy of(
            CommandContext context,
            ImportedStack imported,
            SortedMap<String, Bytes> secrets,
            SortedMap<String, String> logins,
            boolean allowPending) {
        var configs = new TreeMap<String, Bytes>();
        imported.configs().forEach((name, config) -> configs.put(name, config.content()));
        return new Requests.Deploy(
                imported.spec(),
                secrets,
                configs,
                false,
                // Exactly the images that run there.
                Requests.ResolveImage.NEVER,
                allowPending,
                StackInput.author(context),
                "imported from a Docker swarm",
                Optional.empty(),
                logins,
                // The old swarm may let go of its ports later than it says that its tasks have ended.
                new Requests.Conduct("", Optional.empty(), 0, Optional.empty(), true));
    }

    /** To be looked at alone, also where no node can take a task: nobody has read the secrets yet. */
    static Requests.Deploy preview(CommandContext context, ImportedStack imported) {
        var secrets = new TreeMap<String, Bytes>();
        imported.secrets().keySet().forEach(name -> secrets.put(name, UNKNOWN));
        return of(context, withSharedNetworks(imported), secrets, new TreeMap<>(), true);
    }

    /** Those that would be made first would be missing now. */
    private static ImportedStack withSharedNetworks(ImportedStack imported) {
        var spec = imported.spec();
        var shared = imported.sharedNetworks();
        var whole = new StackSpec(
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
                whole,
                imported.configs(),
                imported.secrets(),
                imported.shared(),
                shared,
                imported.conflicts(),
                imported.notes());
    }
}
