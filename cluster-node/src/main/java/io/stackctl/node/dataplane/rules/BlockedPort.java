package io.stackctl.node.dataplane.rules;

import io.stackctl.node.dataplane.rules.PacketTrace.Outcome;
import io.stackctl.spec.PortSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;

/**
 * A published port that the host's input rules close to IPv4 clients. A port with a rule that admits some clients is
 * not blocked, because the administrator chose those clients.
 *
 * @param command the shell command that opens it
 * @param exceptTrusted whether the rules accept some addresses or interfaces on every port
 */
public record BlockedPort(PortSpec port, String command, boolean exceptTrusted) {
    static List<BlockedPort> find(List<FilterHook> hooks, List<PortSpec> ports, Optional<String> uplink) {
        var blocked = new ArrayList<BlockedPort>();
        for (var port : ports) {
            var protocol = port.protocol().name().toLowerCase(Locale.ROOT);
            int number = port.published().orElseThrow();
            var packet = new TracedPacket(protocol, OptionalInt.of(number), Set.of("new"), false, uplink);
            var commands = new ArrayList<String>();
            boolean exceptTrusted = true;
            for (var hook : hooks) {
                var trace = new PacketTrace(hook, packet);
                var outcomes = trace.outcomes();
                if (!outcomes.contains(Outcome.ACCEPTED)) {
                    commands.add(openingCommand(hook, trace, protocol, number));
                    exceptTrusted &= outcomes.contains(Outcome.TRUSTED);
                }
            }
            if (!commands.isEmpty()) {
                blocked.add(new BlockedPort(port, String.join(" && ", commands), exceptTrusted));
            }
        }
        return blocked;
    }

    private static String openingCommand(FilterHook hook, PacketTrace trace, String protocol, int port) {
        if (hook.chains().containsKey("ufw-before-input")) {
            // ufw appends a new rule, so an earlier rule that denies the port would still win.
            boolean denied = !trace.outcomesOf("ufw-user-input").contains(Outcome.RETURNED);
            return (denied ? "ufw delete DENYING_RULE && " : "") + "ufw allow " + port + "/" + protocol;
        }
        if (hook.table().equals(FilterHook.FIREWALLD_TABLE) || hook.chains().containsKey("INPUT_ZONES")) {
            return "firewall-cmd --permanent --add-port=%d/%s && firewall-cmd --reload".formatted(port, protocol);
        }
        return switch (hook.syntax()) {
            case IPTABLES -> "%s -I INPUT -p %s --dport %d -j ACCEPT".formatted(hook.table(), protocol, port);
            case NFTABLES ->
                "nft insert rule %s %s %s dport %d accept".formatted(hook.table(), hook.chain(), protocol, port);
        };
    }
}
