package io.stackctl.cli.registry;

import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.CommandException;
import io.stackctl.spec.ImageRegistry;
import io.stackctl.wire.LoginSource;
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
        var environmentConfig = DockerConfig.ofVariable(context);
        var byHost = new TreeMap<String, String>();
        for (String host : hosts) {
            String server = host.equals(ImageRegistry.HUB) ? HUB : host;
            var credentials = find(context, environmentConfig, LoginSource.VARIABLE, server);
            if (credentials.isEmpty()) {
                credentials = find(context, DockerConfig.of(context.environment()), LoginSource.FILE, server);
            }
            credentials.ifPresent(found -> byHost.put(host, found));
        }
        if (byHost.isEmpty() && !hosts.isEmpty()) {
            context.printNotice("--with-registry-auth: no credentials found for " + String.join(", ", hosts)
                    + "; run docker login first");
        }
        return byHost;
    }

    /** Returns the encoded credentials. {@code source} names the configuration. */
    private static Optional<String> find(CommandContext context, DockerConfig config, String source, String server)
            throws CommandException, InterruptedException {
        var helper = config.helper(server);
        if (helper.isEmpty()) {
            return config.credentials(server).map(found -> found.encoded(server, source));
        }
        var program = new CredentialProgram(helper.get(), context.environment());
        return program.get(server).map(found -> found.encoded(server, program.program()));
    }
}
