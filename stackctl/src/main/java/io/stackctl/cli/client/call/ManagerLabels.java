package io.stackctl.cli.client.call;

import io.stackctl.cli.client.connection.HostAddress;
import io.stackctl.cli.client.connection.SshLogin;
import io.stackctl.wire.HostLabels;
import io.stackctl.wire.proto.NodeMessage;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Derives the addresses at which a client may reach the managers, whose advertised addresses are often private. */
public final class ManagerLabels {
    private ManagerLabels() {}

    /** Returns logins with the most promising ones of all managers first. Labels that are no address are ignored. */
    static List<HostAddress> overSsh(List<NodeMessage> managers, SshLogin own) {
        var texts = new ArrayList<String>();
        managers.forEach(node -> login(node).ifPresent(login -> texts.add(login.toString())));
        managers.forEach(node -> label(node, HostLabels.ADDRESS).ifPresent(host -> texts.add(own.onHost(host))));
        managers.forEach(node -> advertised(node).ifPresent(tcp -> texts.add(own.onHost(tcp.host()))));
        return parse(texts);
    }

    /** Returns the public addresses, followed by the advertised ones. */
    static List<HostAddress> overTcp(List<NodeMessage> managers, Map<String, String> environment)
            throws InterruptedException {
        var texts = new ArrayList<String>();
        for (var node : managers) {
            var host = publicHost(node, environment);
            var advertised = advertised(node);
            if (host.isPresent() && advertised.isPresent()) {
                texts.add(advertised
                        .get()
                        .withAddress(host.get(), advertised.get().port())
                        .toString());
            }
        }
        managers.forEach(node -> advertised(node).ifPresent(tcp -> texts.add(tcp.toString())));
        return parse(texts);
    }

    /** Nodes that 1.0.0 set up have only a login. */
    private static Optional<String> publicHost(NodeMessage node, Map<String, String> environment)
            throws InterruptedException {
        var host = label(node, HostLabels.ADDRESS);
        var login = login(node);
        return host.isPresent() || login.isEmpty()
                ? host
                : Optional.of(SshLogin.of(login.get(), environment).hostName());
    }

    /** Returns a value that changes with the addresses, so that ssh's configuration is not read for every command. */
    static String fingerprint(List<NodeMessage> managers) {
        var text = new StringBuilder();
        for (var node : managers) {
            text.append(node.getStatus().getAddress())
                    .append(label(node, HostLabels.SSH))
                    .append(label(node, HostLabels.ADDRESS));
        }
        return Integer.toHexString(text.toString().hashCode());
    }

    static boolean hasAddressLabel(NodeMessage node) {
        return label(node, HostLabels.SSH).isPresent()
                || label(node, HostLabels.ADDRESS).isPresent();
    }

    static Optional<HostAddress.Ssh> login(NodeMessage node) {
        return label(node, HostLabels.SSH).flatMap(HostAddress.Ssh::parse).map(HostAddress.Ssh.class::cast);
    }

    private static Optional<HostAddress.Tcp> advertised(NodeMessage node) {
        return HostAddress.Tcp.parse("tcp://" + node.getStatus().getAddress()).map(HostAddress.Tcp.class::cast);
    }

    private static Optional<String> label(NodeMessage node, String name) {
        for (var label : node.getLabelsList()) {
            if (label.getName().equals(name)) {
                return Optional.of(label.getValue());
            }
        }
        return Optional.empty();
    }

    private static List<HostAddress> parse(List<String> texts) {
        return texts.stream()
                .flatMap(text -> HostAddress.parse(text).stream())
                .distinct()
                .toList();
    }
}
