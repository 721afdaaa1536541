package io.stackctl.node.dataplane.rules;

import io.stackctl.node.dataplane.tunnel.ConnectionMark;
import io.stackctl.node.dataplane.tunnel.HostProgram;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/*
 * Two chains that we do not own affect our traffic, and each gets one rule. Docker drops traffic between networks, but
 * evaluates DOCKER-USER first. A host firewall such as ufw would drop DNS queries and traffic from other nodes in
 * INPUT. Both rules match only the connection mark, because matching by interface would break isolation between
 * networks.
 */
/** Maintains the iptables rules that let our connections through the host's other firewalls. */
final class AcceptRules {
    private static final Logger LOG = LoggerFactory.getLogger(AcceptRules.class);
    private static final String DOCKER_USER = "DOCKER-USER";
    private static final String ISOLATION = "DOCKER-ISOLATION-STAGE-1";
    private static final String INPUT = "INPUT";
    private static final String FORWARD = "FORWARD";

    private static final Pattern ENGINE_JUMP = Pattern.compile("(?m)^-A FORWARD .*-j (DOCKER\\S*)");

    private static final Path LEGACY_TABLES = Path.of("/proc/net/ip_tables_names");
    private static final Path LEGACY_IPV6 = Path.of("/proc/net/ip6_tables_names");
    private static final List<String> RULE = List.of(
            "-m",
            "connmark",
            "--mark",
            ConnectionMark.text(ConnectionMark.OURS) + "/" + ConnectionMark.text(ConnectionMark.MASK),
            "-j",
            "ACCEPT");

    private static final String RULE_TEXT = String.join(" ", RULE);

    /** Neighbor solicitations and advertisements within a bridge. Connection tracking does not mark them. */
    private static final List<List<String>> NEIGHBOR_RULES = Stream.of("135", "136")
            .map(type -> List.of(
                    "-p", "icmpv6", "--icmpv6-type", type, "-m", "physdev", "--physdev-is-bridged", "-j", "ACCEPT"))
            .toList();

    private final List<HostProgram> iptablesVariants;

    AcceptRules(List<HostProgram> iptablesVariants) {
        this.iptablesVariants = iptablesVariants;
    }

    /** A host can have both nftables and legacy iptables rules, and a packet must pass both. */
    static AcceptRules find() {
        return new AcceptRules(iptablesVariants());
    }

    /** Returns the iptables programs whose IPv4 rules are in use. */
    static List<HostProgram> iptablesVariants() {
        var current = HostProgram.find("iptables-nft").or(() -> HostProgram.find("iptables"));
        return Stream.concat(current.stream(), legacy().stream()).toList();
    }

    /** IPv6 has a separate rule set. */
    static AcceptRules findIpv6() {
        var current = HostProgram.find("ip6tables-nft").or(() -> HostProgram.find("ip6tables"));
        return new AcceptRules(
                Stream.concat(current.stream(), legacyIpv6().stream()).toList());
    }

    /** Returns ip6tables-legacy if the host has legacy IPv6 rules. */
    static Optional<HostProgram> legacyIpv6() {
        return hasLegacyRules(LEGACY_IPV6) ? HostProgram.find("ip6tables-legacy") : Optional.empty();
    }

    /** Returns iptables-legacy if the host has legacy rules. */
    static Optional<HostProgram> legacy() {
        return hasLegacyRules(LEGACY_TABLES) ? HostProgram.find("iptables-legacy") : Optional.empty();
    }

    /** Reads /proc, because running the legacy program would create its tables. */
    private static boolean hasLegacyRules(Path tables) {
        try {
            return Files.exists(tables) && Files.readString(tables).contains("filter");
        } catch (IOException unreadable) {
            return false;
        }
    }

    /**
     * Restores missing rules.
     *
     * @return whether connections can pass between networks, which requires an engine whose firewall has a chain for
     *     the rule
     */
    boolean ensure() {
        boolean forwarded = false;
        boolean dropped = false;
        for (var variant : iptablesVariants) {
            // When nothing is missing, this is the only process spawned.
            var listing = list(variant);
            var chains = new FilterChains(listing.orElse(""));
            ensureInput(variant, chains);
            boolean hasUserChain = listing.map(output -> output.contains("-N " + DOCKER_USER + "\n"))
                    .orElse(true);
            boolean hasRule =
                    chains.rules(DOCKER_USER).contains(RULE_TEXT) || (hasUserChain && ensure(variant, DOCKER_USER));
            var firstChain = listing.isPresent() ? firstEngineChain(listing.get()) : firstEngineChain(variant);
            if (hasRule && firstChain.equals(Optional.of(ISOLATION)) && moveUserChainFirst(variant)) {
                firstChain = Optional.of(DOCKER_USER);
            }
            forwarded |= hasRule && firstChain.filter(DOCKER_USER::equals).isPresent();
            dropped |= firstChain.isPresent() && !firstChain.get().equals(DOCKER_USER);
        }
        return forwarded && !dropped;
    }

    /**
     * An engine restarted with live-restore leaves DOCKER-USER after its isolation chain until it next creates a
     * network. This moves the chain back to the front as the engine would, atomically, so that no packet bypasses the
     * operator's rules.
     */
    private static boolean moveUserChainFirst(HostProgram iptables) {
        var script = "*filter\n-D %1$s -j %2$s\n-I %1$s -j %2$s\nCOMMIT\n".formatted(FORWARD, DOCKER_USER);
        try {
            var _ = iptables.withSuffix("-restore").run(script, "--noflush", "--wait=5");
            LOG.info("the engine left {} after its own rules in {}; moved it back to the front", DOCKER_USER, FORWARD);
            return true;
        } catch (IOException refused) {
            return false;
        }
    }

    /** Returns empty if the table has rules that this program cannot list. Individual chains may still be readable. */
    static Optional<String> list(HostProgram iptables) {
        try {
            return Optional.of(iptables.list("--wait", "5", "-S")).filter(output -> output.contains("-P " + INPUT));
        } catch (IOException unreadable) {
            return Optional.empty();
        }
    }

    /**
     * Rules that others insert before ours to block specific senders or ports, as fail2ban does, are intentional and
     * stay in front. If a rule in front of ours drops all traffic, a copy of our rule is inserted directly before it.
     * Our original rule stays, because it could only be deleted by number, and that number may refer to another rule by
     * then.
     */
    private static void ensureInput(HostProgram iptables, FilterChains chains) {
        int copies = Collections.frequency(chains.rules(INPUT), RULE_TEXT);
        if (copies == 0) {
            ensure(iptables, INPUT);
            return;
        }
        chains.firstBlockingRule(INPUT, RULE_TEXT).ifPresent(number -> {
            if (copies > 1 && !tryRun(iptables, "-D", INPUT, RULE)) {
                return;
            }
            LOG.warn(
                    "rule {} of INPUT would block traffic from other nodes and DNS queries; inserting the "
                            + "stackctl rule before it",
                    number);
            var numberedRule = new ArrayList<>(RULE);
            numberedRule.addFirst(Integer.toString(number));
            var _ = tryRun(iptables, "-I", INPUT, numberedRule);
        });
    }

    /**
     * Restores only the rules for forwarded traffic. For IPv6, DOCKER-USER exists only if the engine manages IPv6
     * rules.
     */
    boolean ensureForwarded() {
        boolean succeeded = true;
        for (var variant : iptablesVariants) {
            for (var rule : NEIGHBOR_RULES) {
                var _ = ensure(variant, DOCKER_USER, rule) || ensure(variant, FORWARD, rule);
            }
            succeeded &= ensure(variant, DOCKER_USER) || ensure(variant, FORWARD);
        }
        return succeeded;
    }

    private static Optional<String> firstEngineChain(HostProgram iptables) {
        try {
            return firstEngineChain(iptables.run("", "--wait", "5", "-S", FORWARD));
        } catch (IOException unreadable) {
            return Optional.empty();
        }
    }

    /**
     * Returns the first of the engine's chains that FORWARD jumps to. An engine that has only partly switched to
     * nftables leaves the DOCKER-USER chain of its previous run after its own chains, where it has no effect.
     *
     * @param rules the output of {@code iptables -S FORWARD}
     */
    static Optional<String> firstEngineChain(String rules) {
        return ENGINE_JUMP.matcher(rules).results().map(jump -> jump.group(1)).findFirst();
    }

    private static boolean ensure(HostProgram iptables, String chain) {
        return ensure(iptables, chain, RULE);
    }

    private static boolean ensure(HostProgram iptables, String chain, List<String> rule) {
        return tryRun(iptables, "-C", chain, rule) || tryRun(iptables, "-I", chain, rule);
    }

    void remove() {
        for (var variant : iptablesVariants) {
            // INPUT is listed twice, because it may have a second copy of the rule.
            for (var chain : List.of(INPUT, INPUT, DOCKER_USER)) {
                var _ = tryRun(variant, "-D", chain, RULE);
            }
        }
    }

    /** Removes the rules added by {@link #ensureForwarded}. */
    void removeForwarded() {
        for (var variant : iptablesVariants) {
            for (var chain : List.of(DOCKER_USER, FORWARD)) {
                var _ = tryRun(variant, "-D", chain, RULE);
                NEIGHBOR_RULES.forEach(rule -> tryRun(variant, "-D", chain, rule));
            }
        }
    }

    private static boolean tryRun(HostProgram iptables, String verb, String chain, List<String> rule) {
        var arguments = new ArrayList<>(List.of("--wait", "5", verb, chain));
        arguments.addAll(rule);
        try {
            var _ = iptables.run("", arguments.toArray(String[]::new));
            return true;
        } catch (IOException refused) {
            return false;
        }
    }
}
