package io.stackctl.node.rules;

import io.stackctl.node.tunnel.ConnectionMark;
import io.stackctl.node.tunnel.HostProgram;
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
 * Two chains of others have a say in what is ours, and each gets one rule. Docker drops what comes from one network to another; in
 * DOCKER-USER an operator's rules come before that. And where the machine filters what comes in, as with ufw, the resolver and what
 * other nodes send would be lost. Both rules look at the connection's mark alone: a rule by interface would open networks to each other.
 */
/** The rules that let our connections pass the machine's other firewalls. */
final class AcceptRules {
    private static final Logger LOG = LoggerFactory.getLogger(AcceptRules.class);
    private static final String FORWARDED = "DOCKER-USER";
    private static final String ISOLATION = "DOCKER-ISOLATION-STAGE-1";
    private static final String INPUT = "INPUT";
    private static final String FORWARD = "FORWARD";

    private static final Pattern OF_ENGINE = Pattern.compile("(?m)^-A FORWARD .*-j (DOCKER\\S*)");

    private static final Path LEGACY_TABLES = Path.of("/proc/net/ip_tables_names");
    private static final Path LEGACY_IPV6 = Path.of("/proc/net/ip6_tables_names");
    private static final List<String> RULE = List.of(
            "-m",
            "connmark",
            "--mark",
            ConnectionMark.text(ConnectionMark.OURS) + "/" + ConnectionMark.text(ConnectionMark.MASK),
            "-j",
            "ACCEPT");

    private static final String LISTED = String.join(" ", RULE);

    /** By these, who is on one bridge asks for the others there, and is answered. Connection tracking leaves them without any mark. */
    private static final List<List<String>> NEIGHBOURS = Stream.of("135", "136")
            .map(type -> List.of(
                    "-p", "icmpv6", "--icmpv6-type", type, "-m", "physdev", "--physdev-is-bridged", "-j", "ACCEPT"))
            .toList();

    private final List<HostProgram> variants;

    AcceptRules(List<HostProgram> variants) {
        this.variants = variants;
    }

    /** A machine may have rules of both kinds, those of nftables and the older ones, and a packet has to pass both. */
    static AcceptRules find() {
        var current = HostProgram.find("iptables-nft").or(() -> HostProgram.find("iptables"));
        return new AcceptRules(
                Stream.concat(current.stream(), legacy().stream()).toList());
    }

    /** For IPv6, of which the machine has rules of their own. */
    static AcceptRules findIpv6() {
        var current = HostProgram.find("ip6tables-nft").or(() -> HostProgram.find("ip6tables"));
        return new AcceptRules(
                Stream.concat(current.stream(), legacyIpv6().stream()).toList());
    }

    /** The program for rules of the older kind for IPv6, where there are any. */
    static Optional<HostProgram> legacyIpv6() {
        return hasLegacyRules(LEGACY_IPV6) ? HostProgram.find("ip6tables-legacy") : Optional.empty();
    }

    /** The program for rules of the older kind, where there are any. */
    static Optional<HostProgram> legacy() {
        return hasLegacyRules(LEGACY_TABLES) ? HostProgram.find("iptables-legacy") : Optional.empty();
    }

    /** Asking the old program would make its tables. */
    private static boolean hasLegacyRules(Path tables) {
        try {
            return Files.exists(tables) && Files.readString(tables).contains("filter");
        } catch (IOException unreadable) {
            return false;
        }
    }

    /**
     * Puts back what is missing.
     *
     * @return whether connections from one network to another can pass: there is an engine whose firewall has room for the rule
     */
    boolean hold() {
        boolean forwarded = false;
        boolean dropped = false;
        for (var variant : variants) {
            // While nothing is missing, this is the only program that runs.
            var listed = list(variant);
            var chains = new FilterChains(listed.orElse(""));
            holdInput(variant, chains);
            boolean room =
                    listed.map(all -> all.contains("-N " + FORWARDED + "\n")).orElse(true);
            boolean there = chains.rules(FORWARDED).contains(LISTED) || (room && hold(variant, FORWARDED));
            var first = listed.isPresent() ? first(listed.get()) : first(variant);
            if (there && first.equals(Optional.of(ISOLATION)) && putFirst(variant)) {
                first = Optional.of(FORWARDED);
            }
            forwarded |= there && first.filter(FORWARDED::equals).isPresent();
            dropped |= first.isPresent() && !first.get().equals(FORWARDED);
        }
        return forwarded && !dropped;
    }

    /**
     * An engine that is restarted with live-restore leaves the operator's chain behind the one that keeps its networks apart, until it next
     * makes a network. This does what the engine does then; in one step, so that no packet passes without the operator's rules.
     */
    private static boolean putFirst(HostProgram iptables) {
        var moved = "*filter\n-D %1$s -j %2$s\n-I %1$s -j %2$s\nCOMMIT\n".formatted(FORWARD, FORWARDED);
        try {
            var _ = iptables.beside("-restore").run(moved, "--noflush", "--wait=5");
            LOG.info("the engine had left {} behind its own rules in {}: it is first again", FORWARDED, FORWARD);
            return true;
        } catch (IOException refused) {
            return false;
        }
    }

    /** Empty where the table has rules that this program cannot show; single chains may still be asked. */
    private static Optional<String> list(HostProgram iptables) {
        try {
            return Optional.of(iptables.list("--wait", "5", "-S")).filter(all -> all.contains("-P " + INPUT));
        } catch (IOException unreadable) {
            return Optional.empty();
        }
    }

    /**
     * What others put before our rule against some senders or ports, as fail2ban does, is meant and stays there. A rule that refuses everybody
     * gets a copy of ours right before it. The one behind stays: it could only be deleted by its number, which may be another rule's by then.
     */
    private static void holdInput(HostProgram iptables, FilterChains chains) {
        int copies = Collections.frequency(chains.rules(INPUT), LISTED);
        if (copies == 0) {
            hold(iptables, INPUT);
            return;
        }
        chains.barrier(INPUT, LISTED).ifPresent(number -> {
            if (copies > 1 && !runs(iptables, "-D", INPUT, RULE)) {
                return;
            }
            LOG.warn("rule {} of INPUT would refuse other nodes and questions for names: ours goes before it", number);
            var placed = new ArrayList<>(RULE);
            placed.addFirst(Integer.toString(number));
            var _ = runs(iptables, "-I", INPUT, placed);
        });
    }

    /** The same for what is forwarded alone. An engine has a chain for operators here only if it cares for IPv6 at all. */
    boolean holdForwarded() {
        boolean all = true;
        for (var variant : variants) {
            for (var rule : NEIGHBOURS) {
                var _ = hold(variant, FORWARDED, rule) || hold(variant, FORWARD, rule);
            }
            all &= hold(variant, FORWARDED) || hold(variant, FORWARD);
        }
        return all;
    }

    private static Optional<String> first(HostProgram iptables) {
        try {
            return first(iptables.run("", "--wait", "5", "-S", FORWARD));
        } catch (IOException unreadable) {
            return Optional.empty();
        }
    }

    /**
     * The chain that an engine has put before its others. An engine that was told to use nftables, and does not quite, leaves the
     * operator's chain of its former life behind its own, where it changes nothing.
     *
     * @param rules as {@code iptables -S FORWARD} shows them
     */
    static Optional<String> first(String rules) {
        return OF_ENGINE.matcher(rules).results().map(jump -> jump.group(1)).findFirst();
    }

    private static boolean hold(HostProgram iptables, String chain) {
        return hold(iptables, chain, RULE);
    }

    private static boolean hold(HostProgram iptables, String chain, List<String> rule) {
        return runs(iptables, "-C", chain, rule) || runs(iptables, "-I", chain, rule);
    }

    void remove() {
        for (var variant : variants) {
            // INPUT may have a copy.
            for (var chain : List.of(INPUT, INPUT, FORWARDED)) {
                var _ = runs(variant, "-D", chain, RULE);
            }
        }
    }

    /** Takes away what {@link #holdForwarded} has put in. */
    void removeForwarded() {
        for (var variant : variants) {
            for (var chain : List.of(FORWARDED, FORWARD)) {
                var _ = runs(variant, "-D", chain, RULE);
                NEIGHBOURS.forEach(rule -> runs(variant, "-D", chain, rule));
            }
        }
    }

    private static boolean runs(HostProgram iptables, String verb, String chain, List<String> rule) {
        var words = new ArrayList<>(List.of("--wait", "5", verb, chain));
        words.addAll(rule);
        try {
            var _ = iptables.run("", words.toArray(String[]::new));
            return true;
        } catch (IOException refused) {
            return false;
        }
    }
}
