package io.stackctl.cli.provision;

import io.stackctl.cli.framework.CommandException;
import io.stackctl.spec.PortSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.regex.Pattern;
import picocli.CommandLine.Option;

/** The ufw rules of a setup. Only {@code --open-ports} adds a rule; confirming a plan without it never does. */
public final class FirewallOptions {
    private static final String NODES = "nodes";
    private static final Pattern PORT = Pattern.compile("([1-9][0-9]{0,4})(/tcp|/udp)?");
    private static final int MAX_PORT = 65_535;

    @Option(
            names = "--open-ports",
            paramLabel = "PORTS",
            description =
                    "Ports to allow on hosts with an active ufw, separated by commas: nodes allows the cluster's ports between its nodes, and PORT[/udp] allows that port from anywhere (default: none)")
    String ports = "";

    public boolean isSpecified() {
        return !ports.isEmpty();
    }

    void check() throws CommandException {
        for (var entry : entries()) {
            var port = PORT.matcher(entry);
            boolean isPort = port.matches() && Integer.parseInt(port.group(1)) <= MAX_PORT;
            if (!isPort && !entry.equals(NODES)) {
                throw CommandException.error("invalid value \"" + entry
                        + "\" in --open-ports: expected nodes, or a port such as 443 or 53/udp");
            }
        }
    }

    boolean opensNodePorts() {
        return entries().contains(NODES);
    }

    boolean opensNodePortsOn(Host host) {
        return opensNodePorts() && host.facts().hasUfw();
    }

    /** Returns the arguments of each ufw command that lets these nodes reach the host. */
    List<String> nodeRules(Host host, List<String> nodeAddresses) {
        var rules = new ArrayList<String>();
        if (opensNodePortsOn(host)) {
            for (var address : nodeAddresses) {
                rules.add("allow proto tcp from " + address + " to any port 2377");
                rules.add("allow proto udp from " + address + " to any port 4788,4789");
            }
        }
        return rules;
    }

    List<String> publicRules(Host host) {
        return host.facts().hasUfw()
                ? publicPorts().stream().map(port -> "allow " + port).toList()
                : List.of();
    }

    /** Names the rules that clients need and that this command does not add. */
    List<String> advice(List<Host> hosts, List<PortSpec> published) {
        var filtered = hosts.stream()
                .filter(host -> host.facts().hasUfw())
                .map(Host::name)
                .toList();
        if (filtered.isEmpty()) {
            return List.of();
        }
        var remaining = new TreeSet<String>();
        for (var port : published) {
            if (port.hostAddress().isEmpty() && port.published().isPresent()) {
                remaining.add(port.published().get() + "/" + port.protocol().text());
            }
        }
        publicPorts().forEach(remaining::remove);
        var lines = new ArrayList<String>();
        lines.add("ufw is active on " + String.join(", ", filtered)
                + ". Ports that it closes stay closed until you list them in --open-ports, or allow them there.");
        if (!remaining.isEmpty()) {
            lines.add("For the ports that services publish:");
            remaining.forEach(port -> lines.add("  ufw allow " + port));
        }
        lines.add("For each port that you publish later:");
        lines.add("  ufw allow PORT/tcp");
        if (!publicPorts().contains("2377/tcp")) {
            lines.add("On managers, for laptops and CI that connect with tcp:// addresses:");
            lines.add("  ufw allow proto tcp from CLIENT to any port 2377");
        }
        return List.copyOf(lines);
    }

    private List<String> publicPorts() {
        return entries().stream()
                .filter(entry -> !entry.equals(NODES))
                .map(entry -> entry.contains("/") ? entry : entry + "/tcp")
                .toList();
    }

    private List<String> entries() {
        return ports.isEmpty() ? List.of() : List.of(ports.split(",", -1));
    }
}
