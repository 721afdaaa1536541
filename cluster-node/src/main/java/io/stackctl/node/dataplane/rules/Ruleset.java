package io.stackctl.node.dataplane.rules;

import io.stackctl.cluster.Table;
import io.stackctl.spec.Immutable;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.IntUnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The contents of one nftables table, split into parts that can be updated separately so that an update's cost is
 * proportional to its size.
 *
 * @param family {@code ip} or {@code ip6}
 * @param table the table's name
 * @param skeleton the hooks and set declarations; changing them replaces the whole table
 * @param balancers the load balancing rules, one chain each, by chain name
 * @param elements the elements of each set and map by name; each has its map value, or an empty string in a set
 */
record Ruleset(
        String family,
        String table,
        String skeleton,
        Table<String, RoundRobinRule> balancers,
        SortedMap<String, Table<String, String>> elements) {
    private static final Pattern CHAIN = Pattern.compile("(?m)^\\s*chain (\\S+) \\{");
    private static final Pattern SET = Pattern.compile("(?m)^\\s*(set|map) (\\S+) \\{");

    /** Creates an IPv4 ruleset. */
    Ruleset(
            String table,
            String skeleton,
            Table<String, RoundRobinRule> balancers,
            SortedMap<String, Table<String, String>> elements) {
        this("ip", table, skeleton, balancers, elements);
    }

    Ruleset {
        elements = Immutable.sorted((Map<String, Table<String, String>>) elements);
    }

    /**
     * Returns a script that atomically replaces the table. {@code pickFirstTarget} picks the index at which each
     * round-robin rule starts; see {@link RoundRobinRule#text}.
     */
    String replaceScript(IntUnaryOperator pickFirstTarget) {
        return removeScript(family, table) + declaration() + content(pickFirstTarget);
    }

    /** Like {@link #replaceScript}, but keeps the table itself. {@code existingChains} lists its current chains. */
    String refillScript(List<String> existingChains, IntUnaryOperator pickFirstTarget) {
        var text = new StringBuilder("flush table " + name() + "\n").append(declaration());
        SET.matcher(skeleton)
                .results()
                .forEach(set -> text.append("flush %s %s %s\n".formatted(set.group(1), name(), set.group(2))));
        var skeletonChains = chains(skeleton);
        existingChains.stream()
                .filter(chain -> !skeletonChains.contains(chain) && !balancers.contains(chain))
                .forEach(chain -> text.append("delete chain %s %s\n".formatted(name(), chain)));
        return text.append(content(pickFirstTarget)).toString();
    }

    /** Returns the names of the chains declared in nftables text. */
    static List<String> chains(String text) {
        return CHAIN.matcher(text).results().map(chain -> chain.group(1)).toList();
    }

    private String declaration() {
        return "table " + name() + " {\n" + skeleton + "}\n";
    }

    private String content(IntUnaryOperator pickFirstTarget) {
        var text = new StringBuilder();
        balancers.forEach((name, balancer) -> text.append(addChain(name, balancer, pickFirstTarget)));
        elements.forEach((set, all) -> {
            var entries = new TreeMap<String, String>();
            all.forEach(entries::put);
            text.append(element("add", set, entries));
        });
        return text.toString();
    }

    private String name() {
        return family + " " + table;
    }

    /** Returns a script that removes an IPv4 table and succeeds even if the table does not exist. */
    static String removeScript(String table) {
        return removeScript("ip", table);
    }

    static String removeScript(String family, String table) {
        return "table %1$s %2$s\ndelete table %1$s %2$s\n".formatted(family, table);
    }

    /** Returns a script that atomically turns {@code before} into this ruleset; empty if they are equal. */
    String updateScript(Ruleset before, IntUnaryOperator pickFirstTarget) {
        if (!table.equals(before.table) || !skeleton.equals(before.skeleton)) {
            return replaceScript(pickFirstTarget);
        }
        var text = new StringBuilder();
        var removedChains = new ArrayList<String>();
        before.balancers.forEachChange(
                balancers,
                (name, balancer) -> text.append(
                        before.balancers.contains(name)
                                ? "flush chain %s %s\n".formatted(name(), name) + rule(name, balancer, pickFirstTarget)
                                : addChain(name, balancer, pickFirstTarget)),
                removedChains::add);
        var added = new StringBuilder();
        var sets = new TreeSet<>(before.elements.keySet());
        sets.addAll(elements.keySet());
        for (var set : sets) {
            var old = before.elementsOf(set);
            var toDelete = new TreeMap<String, String>();
            var toAdd = new TreeMap<String, String>();
            old.forEachChange(
                    elementsOf(set),
                    (element, value) -> {
                        old.get(element).ifPresent(oldValue -> toDelete.put(element, oldValue));
                        toAdd.put(element, value);
                    },
                    element -> toDelete.put(element, old.get(element).orElseThrow()));
            text.append(element("delete", set, toDelete));
            added.append(element("add", set, toAdd));
        }
        text.append(added);
        removedChains.forEach(
                name -> text.append("flush chain %1$s %2$s\ndelete chain %1$s %2$s\n".formatted(name(), name)));
        return text.toString();
    }

    Table<String, String> elementsOf(String set) {
        return elements.getOrDefault(set, Table.empty());
    }

    private String addChain(String name, RoundRobinRule balancer, IntUnaryOperator pickFirstTarget) {
        return "add chain %s %s\n".formatted(name(), name) + rule(name, balancer, pickFirstTarget);
    }

    private String rule(String name, RoundRobinRule balancer, IntUnaryOperator pickFirstTarget) {
        return "add rule %s %s %s\n".formatted(name(), name, balancer.text(pickFirstTarget));
    }

    private String element(String verb, String set, SortedMap<String, String> entries) {
        return entries.isEmpty()
                ? ""
                : entries.entrySet().stream()
                        .map(entry ->
                                entry.getValue().isEmpty() ? entry.getKey() : entry.getKey() + " : " + entry.getValue())
                        .collect(Collectors.joining(", ", "%s element %s %s { ".formatted(verb, name(), set), " }\n"));
    }
}
