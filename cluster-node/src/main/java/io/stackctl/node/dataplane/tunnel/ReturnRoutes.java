package io.stackctl.node.dataplane.tunnel;

import io.stackctl.spec.Ipv4Address;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/*
 * There is one routing rule per node, between two rules that let all other traffic skip them; otherwise every packet on
 * the host would be matched against all of them. The three priorities are adjacent, so that none of the host's own
 * rules is skipped.
 */
/** Routes responses on forwarded connections back to the forwarding node, wherever the client is. */
public final class ReturnRoutes {
    private static final int SKIP_PRIORITY = 4153;
    private static final int NODE_PRIORITY = 4154;
    private static final int END_PRIORITY = 4155;

    private static final Pattern RULE = Pattern.compile("(?m)^(\\d+):.*?(?:fwmark 0x([0-9a-f]+) lookup.*)?$");

    private static final Pattern ROUTE = Pattern.compile("(?m)^default via (\\S+) .*?table (\\d+)");

    /** systemd-networkd removes unknown rules unless their protocol is "kernel". */
    private static final String ADD = "rule add protocol kernel ";

    private final HostProgram ip;
    private final String device;
    private final TreeSet<Ipv4Address> applied = new TreeSet<>();

    /** {@code device} may be new or left by an earlier run of the daemon. */
    public ReturnRoutes(HostProgram ip, String device) {
        this.ip = ip;
        this.device = device;
    }

    /** {@code nodes} holds the transit addresses of all other nodes. */
    public void set(Collection<Ipv4Address> nodes) throws IOException {
        var wanted = new TreeSet<>(nodes);
        if (wanted.equals(applied)) {
            return;
        }
        var existingMarks = new TreeSet<Integer>();
        var priorities = read(existingMarks);
        var lines = new ArrayList<String>();
        if (!priorities.contains(END_PRIORITY)) {
            lines.add(ADD + "pref " + END_PRIORITY + " nop");
        }
        for (var node : nodes) {
            int mark = ConnectionMark.of(node);
            lines.add("route replace default via " + node + " dev " + device + " table " + mark);
            if (!existingMarks.remove(mark)) {
                lines.add(ADD + rule(mark));
            }
        }
        if (!priorities.contains(SKIP_PRIORITY)) {
            lines.add(ADD
                    + "pref %d not fwmark %s/%s goto %d"
                            .formatted(
                                    SKIP_PRIORITY,
                                    ConnectionMark.text(ConnectionMark.OURS),
                                    ConnectionMark.text(ConnectionMark.MASK),
                                    END_PRIORITY));
        }
        existingMarks.forEach(mark -> lines.add("rule del " + rule(mark)));
        ip.runBatch(lines);
        applied.clear();
        applied.addAll(wanted);
    }

    /** Whether the kernel has accepted any route. */
    boolean hasApplied() {
        return !applied.isEmpty();
    }

    /** Whether the kernel still has all rules and routes. */
    boolean isIntact() throws IOException {
        if (applied.isEmpty()) {
            return true;
        }
        var marks = new TreeSet<Integer>();
        var priorities = read(marks);
        var routes = ROUTE.matcher(ip.list("-4", "route", "show", "table", "all", "dev", device))
                .results()
                .map(route -> route.group(1) + " " + route.group(2))
                .collect(Collectors.toSet());
        return priorities.containsAll(List.of(SKIP_PRIORITY, END_PRIORITY))
                && applied.stream()
                        .allMatch(node -> marks.contains(ConnectionMark.of(node))
                                && routes.contains(node + " " + ConnectionMark.of(node)));
    }

    private static String rule(int mark) {
        return "pref " + NODE_PRIORITY + " fwmark " + ConnectionMark.text(mark) + " lookup " + mark;
    }

    /** Adds the marks that have a rule to {@code marks}, and returns the priorities of all rules. */
    private Set<Integer> read(Set<Integer> marks) throws IOException {
        var priorities = new HashSet<Integer>();
        var lines = RULE.matcher(ip.run("", "rule", "show"));
        while (lines.find()) {
            int priority = Integer.parseUnsignedInt(lines.group(1));
            priorities.add(priority);
            if (priority == NODE_PRIORITY && lines.group(2) != null) {
                marks.add(Integer.parseUnsignedInt(lines.group(2), 16));
            }
        }
        return priorities;
    }

    /** Removes the rules that {@link #set} created. */
    public static void removeAll(HostProgram ip) throws IOException {
        var marks = new TreeSet<Integer>();
        var priorities = new ReturnRoutes(ip, "").read(marks);
        var lines = new ArrayList<String>();
        if (priorities.contains(SKIP_PRIORITY)) {
            lines.add("rule del pref " + SKIP_PRIORITY);
        }
        marks.forEach(mark -> lines.add("rule del " + rule(mark)));
        if (priorities.contains(END_PRIORITY)) {
            lines.add("rule del pref " + END_PRIORITY);
        }
        ip.tryBatch(lines);
    }
}
