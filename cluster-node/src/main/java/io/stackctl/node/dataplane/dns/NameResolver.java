package io.stackctl.node.dataplane.dns;

import io.netty.handler.codec.dns.DnsRecordType;
import io.stackctl.cluster.TaskKey;
import io.stackctl.node.dataplane.dns.DnsTable.Client;
import io.stackctl.node.dataplane.dns.DnsTable.ExternalDns;
import java.net.Inet4Address;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Stream;

/** Resolves names from a {@link Directory} and tracks the round-robin position of each name. Thread-safe. */
final class NameResolver {
    private static final String TASKS_PREFIX = "tasks.";

    private final Directory directory;
    private final Map<Lookup, Rotation> rotations = new ConcurrentHashMap<>();

    /** An existing name, together with the context in which a client looks it up. */
    private record Lookup(String network, String name, Optional<String> stack, Optional<TaskKey> clientTask) {}

    NameResolver(Directory directory) {
        this.directory = directory;
    }

    /** The result of a lookup. */
    sealed interface Result {
        /** The addresses in response order; empty if the name has none of the requested type. */
        record Addresses(List<InetAddress> addresses) implements Result {}

        /** The result of a reverse lookup. */
        record HostName(String name) implements Result {}

        /** None of the client's networks has the name. */
        record Unknown() implements Result {}
    }

    /** Returns the key for the client's share of the query and connection limits: its stack, or else its service. */
    String fairShareKey(InetAddress source) {
        return client(source)
                .flatMap(client -> client.stack()
                        .or(() -> client.task().map(task -> task.service().value())))
                .orElse("");
    }

    ExternalDns externalDns(InetAddress client) {
        return client(client).map(Client::externalDns).orElseGet(ExternalDns.HostResolvers::new);
    }

    Result find(InetAddress source, Question question) {
        var client = client(source).orElseGet(() -> Client.onNetworks(List.of()));
        var networks = client.networks();
        if (networks.isEmpty() || !question.isInternet()) {
            return new Result.Unknown();
        }
        if (question.type() == DnsRecordType.PTR.intValue()) {
            return hostName(networks, question.name());
        }
        var service = resolveService(client, question.name());
        var plain = service.isEmpty() ? resolve(client, networks, question.name()) : service;
        var matches = plain.isEmpty() ? resolveQualified(client, question.name()) : plain;
        if (matches.isEmpty()) {
            return new Result.Unknown();
        }
        // Never forward a name that exists in the cluster, even while no task serves it: another resolver's NXDOMAIN
        // may be cached for minutes. A response with neither records nor SOA is not cached (RFC 2308, 5), and for an
        // IPv6 query it makes resolvers use the IPv4 response.
        var filter = addressFilter(question.type());
        boolean ipv6 = client.ipv6();
        return matches.stream()
                .map(rotation ->
                        rotation.next(address -> filter.accepts(address) && (ipv6 || address instanceof Inet4Address)))
                .filter(addresses -> !addresses.isEmpty())
                .findFirst()
                .map(Result.Addresses::new)
                .orElseGet(() -> new Result.Addresses(List.of()));
    }

    /**
     * Resolves the full name of a service, also as {@code tasks.NAME} or {@code NAME.NETWORK}, so that an alias or
     * hostname on another of the client's networks cannot shadow it. Empty for any other name, and for a short name in
     * the client's own stack.
     */
    private List<Rotation> resolveService(Client client, String name) {
        var found = new ArrayList<Rotation>();
        for (var network : client.networks()) {
            var unqualified = directory.domains(network).stream()
                    .filter(domain -> name.endsWith("." + domain))
                    .map(domain -> name.substring(0, name.length() - domain.length() - 1));
            Stream.concat(Stream.of(name), unqualified)
                    .filter(candidate -> directory.hasService(network, stripTasksPrefix(candidate))
                            && !isShortNameInOwnStack(client, candidate))
                    .forEach(candidate ->
                            found.addAll(resolve(List.of(network), candidate, Optional.empty(), client.task())));
        }
        return found;
    }

    private boolean isShortNameInOwnStack(Client client, String name) {
        return client.stack()
                .filter(stack -> name.contains("_")
                        ? client.networks().stream()
                                .anyMatch(
                                        network -> directory.hasService(network, stack + "_" + stripTasksPrefix(name)))
                        : !resolve(client.networks(), name, client.stack(), client.task())
                                .isEmpty())
                .isPresent();
    }

    private static String stripTasksPrefix(String name) {
        return name.startsWith(TASKS_PREFIX) ? name.substring(TASKS_PREFIX.length()) : name;
    }

    /** Resolves {@code NAME.NETWORK}. Both parts may contain dots. */
    private List<Rotation> resolveQualified(Client client, String name) {
        var found = new ArrayList<Rotation>();
        for (var network : client.networks()) {
            for (var domain : directory.domains(network)) {
                if (name.endsWith("." + domain)) {
                    found.addAll(
                            resolve(client, List.of(network), name.substring(0, name.length() - domain.length() - 1)));
                }
            }
        }
        return found;
    }

    /**
     * A name in the client's own stack wins even while its service has no healthy task: a query for the stack's
     * database must never return another stack's database.
     */
    private List<Rotation> resolve(Client client, List<String> networks, String name) {
        var inOwnStack = resolve(networks, name, client.stack(), client.task());
        return inOwnStack.isEmpty() ? resolve(networks, name, Optional.empty(), client.task()) : inOwnStack;
    }

    private List<Rotation> resolve(
            List<String> networks, String name, Optional<String> stack, Optional<TaskKey> clientTask) {
        return networks.stream()
                .map(network -> new Lookup(network, name, stack, clientTask))
                .flatMap(lookup -> rotation(lookup).stream())
                .toList();
    }

    private Optional<Rotation> rotation(Lookup lookup) {
        var cached = Optional.ofNullable(rotations.get(lookup));
        return cached.isPresent()
                ? cached
                : directory
                        .addresses(lookup.network(), lookup.name(), lookup.stack(), lookup.clientTask())
                        .map(addresses -> rotations.computeIfAbsent(lookup, _ -> new Rotation(addresses)));
    }

    private Optional<Client> client(InetAddress client) {
        return directory.client(client);
    }

    private Result hostName(List<String> networks, String name) {
        Function<InetAddress, Stream<String>> hosts =
                address -> networks.stream().flatMap(network -> directory.reverseLookup(network, address).stream());
        return ReverseName.address(name).stream()
                .flatMap(hosts)
                .findFirst()
                .<Result>map(Result.HostName::new)
                .orElseGet(Result.Unknown::new);
    }

    private static AddressFilter addressFilter(int type) {
        if (type == DnsRecordType.A.intValue()) {
            return Inet4Address.class::isInstance;
        }
        if (type == DnsRecordType.AAAA.intValue()) {
            return Inet6Address.class::isInstance;
        }
        return type == DnsRecordType.ANY.intValue() ? _ -> true : _ -> false;
    }

    /** Selects the addresses that a record type can carry. */
    interface AddressFilter {
        boolean accepts(InetAddress address);
    }
}
