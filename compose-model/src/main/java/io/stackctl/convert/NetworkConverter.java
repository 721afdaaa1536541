package io.stackctl.convert;

import io.stackctl.compose.ComposeDialect;
import io.stackctl.compose.model.Attachment;
import io.stackctl.compose.model.ComposeFile;
import io.stackctl.compose.model.Located;
import io.stackctl.compose.model.Network;
import io.stackctl.compose.model.Service;
import io.stackctl.spec.Defaults;
import io.stackctl.spec.Immutable;
import io.stackctl.spec.Ipv4Address;
import io.stackctl.spec.Ipv6Subnet;
import io.stackctl.spec.NetworkAttachment;
import io.stackctl.spec.NetworkSpec;
import io.stackctl.spec.Subnet;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Converts networks and service attachments. Only networks that a service uses are created. A service without networks
 * joins the stack's {@code default} network.
 */
final class NetworkConverter {
    /** The engine's predefined networks, which do not support aliases. */
    static final Set<String> PREDEFINED = Set.of("bridge", "default", "host", "none");

    private final StackScope scope;
    private final ComposeFile file;
    private final ComposeDialect dialect;
    private final Set<String> used = new TreeSet<>();

    NetworkConverter(StackScope scope, ComposeFile file, ComposeDialect dialect) {
        this.dialect = dialect;
        this.scope = scope;
        this.file = file;
        file.services().values().forEach(service -> {
            service.networks()
                    .forEach(attachment -> used.add(attachment.network().value()));
            if (service.networks().isEmpty() && mode(service).isEmpty()) {
                used.add(Defaults.NETWORK);
            }
        });
    }

    List<NetworkSpec> owned() {
        List<NetworkSpec> owned = new ArrayList<>();
        for (String key : used) {
            Optional<Network> network = Optional.ofNullable(file.networks().get(key));
            if (network.isEmpty()) {
                owned.add(implicitNetwork(key));
            } else if (!network.get().external()) {
                owned.add(convert(network.get()));
            }
        }
        owned.sort(Comparator.comparing(NetworkSpec::name));
        return owned;
    }

    List<String> external() {
        return used.stream()
                .flatMap(key -> Optional.ofNullable(file.networks().get(key)).stream())
                .filter(Network::external)
                .map(network -> scope.name(network.key(), network.name()))
                .distinct()
                .sorted()
                .toList();
    }

    /**
     * Returns attachments sorted by network name. The service's key is added as an alias, except on predefined
     * networks.
     */
    List<NetworkAttachment> attachments(Service service) {
        List<NetworkAttachment> attachments = new ArrayList<>();
        Optional<String> mode = mode(service);
        if (mode.isPresent()) {
            return List.of(new NetworkAttachment(mode.get(), List.of(), Immutable.emptyMap(), Optional.empty()));
        }
        if (service.networks().isEmpty()) {
            String network = name(Defaults.NETWORK);
            attachments.add(new NetworkAttachment(
                    network, aliases(network, List.of(), service), Immutable.emptyMap(), Optional.empty()));
        }
        for (Attachment attachment : service.networks()) {
            String network = name(attachment.network().value());
            attachments.add(new NetworkAttachment(
                    network,
                    aliases(network, attachment.aliases(), service),
                    attachment.driverOptions(),
                    attachment.ipv4Address().map(Located::value).flatMap(Ipv4Address::parse)));
        }
        attachments.sort(Comparator.comparing(NetworkAttachment::network));
        return List.copyOf(attachments);
    }

    /** Adds the service's name to the declared aliases, except on predefined networks, which do not support aliases. */
    private static List<String> aliases(String network, List<String> declared, Service service) {
        List<String> aliases = new ArrayList<>(declared);
        if (!PREDEFINED.contains(network)) {
            aliases.add(service.name());
        }
        return aliases;
    }

    /**
     * Returns the {@code network_mode} that replaces the stack's networks. Empty for {@link ComposeDialect#DOCKER_STACK}, because
     * {@code docker stack} ignores this key.
     */
    private Optional<String> mode(Service service) {
        return dialect != ComposeDialect.DOCKER_STACK ? service.access().networkMode() : Optional.empty();
    }

    private String name(String key) {
        return scope.name(key, Optional.ofNullable(file.networks().get(key)).flatMap(Network::name));
    }

    private NetworkSpec convert(Network network) {
        return new NetworkSpec(
                name(network.key()),
                network.driver().orElse(Defaults.NETWORK_DRIVER),
                network.driverOptions(),
                network.internal(),
                network.attachable(),
                scope.labels(network.labels()),
                network.pools().stream().flatMap(pool -> pool(pool).stream()).toList(),
                network.ipv6() ? Optional.of(ipv6(network)) : Optional.empty());
    }

    private static NetworkSpec.Ipv6Pool ipv6(Network network) {
        return new NetworkSpec.Ipv6Pool(network.pools().stream()
                .flatMap(pool -> Ipv6Subnet.parse(pool.subnet().value()).stream())
                .findFirst());
    }

    private static Optional<NetworkSpec.Pool> pool(Network.Pool pool) {
        return Subnet.parse(pool.subnet().value())
                .map(subnet -> new NetworkSpec.Pool(
                        subnet,
                        pool.gateway().map(Located::value).flatMap(Ipv4Address::parse),
                        pool.range().map(Located::value).flatMap(Subnet::parse)));
    }

    private NetworkSpec implicitNetwork(String key) {
        return new NetworkSpec(
                scope.name(key),
                Defaults.NETWORK_DRIVER,
                Immutable.emptyMap(),
                false,
                false,
                scope.labels(Immutable.emptyMap()),
                List.of());
    }
}
