package io.stackctl.node.dataplane.rules;

import io.stackctl.cluster.reason.Advice;
import io.stackctl.node.dataplane.tunnel.HostProgram;
import io.stackctl.node.docker.network.Bridge;
import io.stackctl.view.NetworkAssignment;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/*
 * The daemon does not recreate these rules. They differ between engine versions and settings, and the engine fails on
 * chains that it does not expect.
 */
/** Checks that the engine's own firewall rules, which it installs only at startup and for a new network, still exist. */
public final class EngineRules {
    private static final String REMEDY = "restart Docker Engine, and keep the host's firewall from flushing all rules";
    private static final String CHAIN = "-N DOCKER\n";
    private static final Pattern JUMP = Pattern.compile("(?m)^-A FORWARD .*-j DOCKER(?!-USER)");

    private final Optional<HostProgram> nft;
    private final List<HostProgram> iptablesVariants;

    /** {@code iptablesVariants} holds the iptables programs whose rules are in use. */
    EngineRules(Optional<HostProgram> nft, List<HostProgram> iptablesVariants) {
        this.nft = nft;
        this.iptablesVariants = iptablesVariants;
    }

    public static EngineRules find() {
        return new EngineRules(HostProgram.find("nft"), AcceptRules.iptablesVariants());
    }

    /**
     * Describes the missing rules. Call it only if the engine manages its firewall rules.
     *
     * @param networks the cluster networks whose bridges exist
     * @throws IOException if the rules cannot be listed
     */
    public Optional<Advice> problem(List<NetworkAssignment> networks) throws IOException {
        if (iptablesVariants.isEmpty()
                || (nft.isPresent() && new EngineTable(nft.get()).forwarding().isPresent())) {
            return Optional.empty();
        }
        var problem = "the firewall rules of Docker Engine are gone, so tasks have no outbound traffic, networks are "
                + "not isolated from each other, and new networks fail";
        for (var iptables : iptablesVariants) {
            var filter = list(iptables, "filter");
            var nat = filter.contains(CHAIN) ? list(iptables, "nat") : "";
            if (nat.contains(CHAIN)) {
                var missing = missingFor(networks, filter, nat);
                if (missing.isEmpty()) {
                    return Optional.empty();
                }
                problem = missing.get();
            }
        }
        return Optional.of(Advice.of(problem, REMEDY));
    }

    private static String list(HostProgram iptables, String table) throws IOException {
        var rules = iptables.list("--wait", "5", "-t", table, "-S");
        if (!rules.contains("-P OUTPUT")) {
            throw new IOException("table " + table + " has rules that iptables cannot list");
        }
        return rules;
    }

    private static Optional<String> missingFor(List<NetworkAssignment> networks, String filter, String nat) {
        if (!networks.isEmpty() && !JUMP.matcher(filter).find()) {
            return Optional.of("the rules of Docker Engine are gone from the FORWARD chain, so its networks are either "
                    + "blocked or not isolated from each other");
        }
        var natRules = new FilterChains(nat)
                .rules("POSTROUTING").stream()
                        .filter(rule -> rule.contains("-j MASQUERADE") || rule.contains("-j SNAT"))
                        .toList();
        return networks.stream()
                .filter(network -> isMasqueraded(network)
                        && natRules.stream().noneMatch(rule -> rule.contains("! -o " + Bridge.name(network.id()))))
                .map(network -> network.spec().name())
                .min(Comparator.naturalOrder())
                .map(name -> "the NAT rule of Docker Engine for network " + name
                        + " is gone, so its tasks have no outbound traffic");
    }

    private static boolean isMasqueraded(NetworkAssignment network) {
        // These options accept many spellings of "off", so a network that sets either option is not checked.
        var options = network.spec().driverOptions();
        return !network.spec().internal()
                && !options.containsKey("com.docker.network.bridge.enable_ip_masquerade")
                && !options.containsKey("com.docker.network.bridge.gateway_mode_ipv4");
    }
}
