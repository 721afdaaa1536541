package io.stackctl.cli.commands.service;

import io.stackctl.cli.client.Requests;
import io.stackctl.cli.framework.AcceptOption;
import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.CommandException;
import io.stackctl.cli.registry.RegistryCredentials;
import io.stackctl.cli.wait.WaitOptions;
import io.stackctl.spec.ServiceSpec;
import java.util.List;
import java.util.TreeMap;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options shared by {@code service create} and {@code service update}. */
final class ServiceOptions {
    @Mixin
    final WaitOptions wait = new WaitOptions();

    @Mixin
    final AcceptOption accept = new AcceptOption();

    @Option(
            names = "--no-resolve-image",
            description = "Do not query the registry to resolve image digest and supported platforms")
    private boolean noResolve;

    @Option(names = "--with-registry-auth", description = "Send registry authentication details to swarm agents")
    private boolean registryAuth;

    @Option(
            names = "--allow-pending",
            description = "Proceed even if no known node can run some tasks; those tasks stay pending")
    private boolean allowPending;

    /** {@code newImage} is true if the image is new, so that its digest needs resolving. */
    Requests.Service request(CommandContext context, ServiceSpec spec, boolean newImage)
            throws CommandException, InterruptedException {
        var credentials = registryAuth
                ? RegistryCredentials.of(context, List.of(spec.container().image()))
                : new TreeMap<String, String>();
        return new Requests.Service(spec, newImage && !noResolve, allowPending || wait.detach, credentials);
    }
}
