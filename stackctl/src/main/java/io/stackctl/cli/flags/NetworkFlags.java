package io.stackctl.cli.flags;

import static io.stackctl.cli.flags.Flag.single;

import io.stackctl.spec.EndpointMode;
import io.stackctl.spec.Immutable;
import io.stackctl.spec.NetworkAttachment;
import io.stackctl.spec.NetworkSpec;
import io.stackctl.spec.PortSpec;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** The flags for networks, published ports, the hostname and the endpoint mode. */
final class NetworkFlags {
    private NetworkFlags() {}

    private static String target(PortSpec port) {
        return port.target() + "/" + port.protocol().text();
    }

    static List<Flag> common() {
        return List.of(
                single(
                        "--hostname",
                        "NAME",
                        "Container hostname",
                        (draft, value) -> draft.container.hostnameAndDns.hostname = ProcessFlags.nonEmpty(value)),
                single(
                        "--endpoint-mode",
                        "MODE",
                        "Endpoint mode: vip (virtual IP) or dnsrr (DNS round robin) (default: vip)",
                        (draft, value) -> draft.endpointMode = Values.keyword(value, List.of(EndpointMode.values()))));
    }

    static List<ListSetting> listSettings() {
        return List.of(
                new ListSetting(
                                "network",
                                "NETWORK",
                                "network attachments",
                                (draft, value) -> {
                                    var network = attachment(value);
                                    if (network.network().equals(NetworkSpec.INGRESS)) {
                                        throw new FlagException(
                                                "a service cannot be attached to the ingress network explicitly: its published ports use that "
                                                        + "network automatically");
                                    }
                                    draft.networks.put(network.network(), network);
                                },
                                "NETWORK",
                                (draft, name) -> draft.networks.remove(name))
                        .withExample("backend or name=backend,alias=api"),
                new ListSetting(
                                "publish",
                                "-p",
                                "PORT",
                                "published ports",
                                (draft, value) -> {
                                    draft.ports.addAll(PortFlag.parse(value));
                                },
                                "TARGET[/PROTOCOL]",
                                (draft, value) -> {
                                    var removedTargets = PortFlag.parse(value).stream()
                                            .map(NetworkFlags::target)
                                            .collect(Collectors.toSet());
                                    draft.ports.removeIf(port -> removedTargets.contains(target(port)));
                                })
                        .withExample("8080:80 or published=8080,target=80,mode=host"));
    }

    /** Parses a name, or {@code name=...,alias=...,driver-opt=key=value}. */
    private static NetworkAttachment attachment(String text) throws FlagException {
        if (!text.contains("=")) {
            return new NetworkAttachment(text, List.of(), Immutable.emptyMap(), Optional.empty());
        }
        var fields = Csv.parse(text);
        var name = fields.take("name").orElseThrow(() -> new FlagException("network name is required: add name=..."));
        var aliases = fields.takeAll("alias");
        var options = fields.takePairs("driver-opt");
        fields.requireConsumed("name, alias, driver-opt");
        return new NetworkAttachment(name, aliases, options, Optional.empty());
    }
}
