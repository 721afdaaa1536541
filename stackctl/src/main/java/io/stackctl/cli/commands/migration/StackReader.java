package io.stackctl.cli.commands.migration;

import io.stackctl.cli.client.Requests;
import io.stackctl.cli.framework.CommandException;
import io.stackctl.cluster.Bytes;
import io.stackctl.spec.ConfigSpec;
import io.stackctl.spec.FileReference;
import io.stackctl.spec.NetworkAttachment;
import io.stackctl.spec.NetworkSpec;
import io.stackctl.spec.SecretSpec;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.StackSpec;
import io.stackctl.wire.engine.NetworkReader;
import io.stackctl.wire.engine.RequestObject;
import io.stackctl.wire.engine.SpecException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Builds a stack from the old swarm's services that carry the stack's namespace label, and from the networks, secrets
 * and configs that they use.
 */
final class StackReader {
    /** The engines' predefined networks. */
    private static final Set<String> PREDEFINED = Set.of("bridge", "host", "none");

    private final OldSwarm swarm;
    private final String stack;
    private final ExistingObjects existing;
    private final SortedMap<String, Requests.Content> configs = new TreeMap<>();
    private final SortedMap<String, String> secrets = new TreeMap<>();
    private final TreeSet<String> sharedSecretsAndConfigs = new TreeSet<>();
    private final List<NetworkSpec> sharedNetworks = new ArrayList<>();

    private StackReader(OldSwarm swarm, String stack, ExistingObjects existing) {
        this.swarm = swarm;
        this.stack = stack;
        this.existing = existing;
    }

    /** Reads a stack. {@code existing} lists the objects that the cluster already has. */
    static ImportedStack read(OldSwarm swarm, String stack, ExistingObjects existing)
            throws CommandException, InterruptedException {
        return new StackReader(swarm, stack, existing).read();
    }

    private ImportedStack read() throws CommandException, InterruptedException {
        var services = new ArrayList<ServiceSpec>();
        var notes = new ArrayList<String>();
        for (var service : swarm.servicesOf(stack)) {
            services.add(new ServiceImport(swarm, service, notes).read());
        }
        services.sort(Comparator.comparing(ServiceSpec::name));
        var networks = usedNames(services, spec -> spec.networks().stream().map(NetworkAttachment::network));
        var secretNames = usedNames(services, spec -> names(spec.container().secrets()));
        var configNames = usedNames(services, spec -> names(spec.container().configs()));
        var ownNetworks = networks(networks);
        for (var name : missing(secretNames, existing.secrets())) {
            addSecret(name);
        }
        for (var name : missing(configNames, existing.configs())) {
            addConfig(name);
        }
        var spec = new StackSpec(
                stack,
                services,
                ownNetworks,
                secrets.keySet().stream().map(this::secretSpec).toList(),
                configs.values().stream().map(this::configSpec).toList(),
                networks.stream()
                        .filter(name ->
                                ownNetworks.stream().noneMatch(own -> own.name().equals(name)))
                        .toList(),
                secretNames.stream().filter(name -> !secrets.containsKey(name)).toList(),
                configNames.stream().filter(name -> !configs.containsKey(name)).toList());
        return new ImportedStack(
                spec,
                configs,
                secrets,
                sharedSecretsAndConfigs,
                sharedNetworks,
                Conflicts.of(services),
                List.copyOf(notes));
    }

    private static Stream<String> names(List<FileReference> files) {
        return files.stream().map(FileReference::name);
    }

    private static List<String> usedNames(List<ServiceSpec> services, Function<ServiceSpec, Stream<String>> names) {
        return services.stream().flatMap(names).distinct().sorted().toList();
    }

    private static List<String> missing(Collection<String> names, Set<String> existing) {
        return names.stream().filter(name -> !existing.contains(name)).toList();
    }

    /** Returns the stack's own networks. Networks shared with other stacks are collected separately. */
    private List<NetworkSpec> networks(List<String> names) throws CommandException {
        var own = new ArrayList<NetworkSpec>();
        for (var name : names) {
            var network = OldSwarm.findByName(swarm.networks(), name);
            if (PREDEFINED.contains(name) || network.isEmpty() || OldSwarm.isIngress(network.get())) {
                continue;
            }
            if (OldSwarm.stack(network.get()).equals(Optional.of(stack))) {
                own.add(network(network.get()));
            } else if (!existing.networks().contains(name)) {
                sharedNetworks.add(network(network.get()));
            }
        }
        return own;
    }

    /** Drops the subnet, because the old swarm is still using it and does not report whether it was set explicitly. */
    private NetworkSpec network(JsonNode network) throws CommandException {
        try {
            var body = (ObjectNode) network.deepCopy();
            body.remove("IPAM");
            return NetworkReader.read(new RequestObject("network", body));
        } catch (SpecException refused) {
            throw CommandException.error(
                    "stack " + stack + ": network " + OldSwarm.name(network) + ": " + refused.getMessage());
        }
    }

    private void addSecret(String name) throws CommandException {
        var secret = require(swarm.secrets(), name, "secret");
        if (!templating(secret).isEmpty() || secret.path("Spec").hasNonNull("Driver")) {
            throw CommandException.error("stack " + stack + ": secret " + name
                    + " is a template or comes from a secret driver, so the old swarm exposes only its per-task "
                    + "value: create it in this cluster with `stackctl secret create`, then import the stack again");
        }
        secrets.put(name, secret.path("ID").asString(""));
        markIfShared(secret, name);
    }

    private void addConfig(String name) throws CommandException {
        var config = require(swarm.configs(), name, "config");
        configs.put(
                name,
                new Requests.Content(
                        name,
                        OldSwarm.labels(config),
                        Bytes.of(Base64.getDecoder()
                                .decode(config.path("Spec").path("Data").asString(""))),
                        templating(config)));
        markIfShared(config, name);
    }

    private void markIfShared(JsonNode content, String name) {
        if (!OldSwarm.stack(content).equals(Optional.of(stack))) {
            sharedSecretsAndConfigs.add(name);
        }
    }

    private JsonNode require(Map<String, JsonNode> objects, String name, String kind) throws CommandException {
        return OldSwarm.findByName(objects, name)
                .orElseThrow(() -> CommandException.error(
                        "stack " + stack + ": " + kind + " " + name + " no longer exists in the old swarm"));
    }

    private static String templating(JsonNode content) {
        return content.path("Spec").path("Templating").path("Name").asString("");
    }

    private SecretSpec secretSpec(String name) {
        var labels =
                OldSwarm.findByName(swarm.secrets(), name).map(OldSwarm::labels).orElseGet(TreeMap::new);
        return new SecretSpec(name, labels, Optional.empty(), Optional.empty());
    }

    private ConfigSpec configSpec(Requests.Content config) {
        return new ConfigSpec(
                config.name(),
                config.labels(),
                Optional.empty(),
                Optional.of(config.templateDriver()).filter(driver -> !driver.isEmpty()));
    }
}
