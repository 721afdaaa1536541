package io.stackctl.cli.registry;

import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.CommandException;
import io.stackctl.spec.ImageRegistry;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/** Looks up the user's credentials for the registries of a stack's images, in the same places as the Docker CLI. */
public final class RegistryCredentials {
    /** Docker's name for Docker Hub. */
    private static final String HUB = "https://index.docker.io/v1/";

    private RegistryCredentials() {}

    /** Returns the credentials by registry host, encoded for Docker Engine. Hosts without credentials are omitted. */
    public static SortedMap<String, String> of(CommandContext context, List<String> images)
            throws CommandException, InterruptedException {
        var hosts = new TreeSet<String>();
        images.forEach(image -> hosts.add(ImageRegistry.of(image)));
        var variable = DockerConfig.ofVariable(context);
        var file = DockerConfig.of(context.environment());
        var logins = new TreeMap<String, String>();
        for (String host : hosts) {
            String server = host.equals(ImageRegistry.HUB) ? HUB : host;
            var login = find(context, variable, server);
            (login.isPresent() ? login : find(context, file, server))
                    .ifPresent(found -> logins.put(host, found.encoded(server)));
        }
        if (logins.isEmpty() && !hosts.isEmpty()) {
            context.printNotice("--with-registry-auth: no credentials found for " + String.join(", ", hosts)
                    + "; run docker login first");
        }
        return logins;
    }

    private static Optional<RegistryLogin> find(CommandContext context, DockerConfig config, String server)
            throws CommandException, InterruptedException {
        var helper = config.helper(server);
        return helper.isPresent()
                ? new CredentialProgram(helper.get(), context.environment()).get(server)
                : config.login(server);
    }
}
