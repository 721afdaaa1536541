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
 * @param frame the hooks and set declarations; changing them replaces the whole table
 * @param spreads the load balancing rules, one chain each, by chain name
 * @param elements the elements of each set and map by name; each has its map value, or an empty string in a set
 */
record Ruleset(
        String family,
        String table,
        String frame,
        Table<String, RoundRobinRule> spreads,
        SortedMap<String, Table<String, String>> elements) {
    private static final Pattern CHAIN = Pattern.compile("(?m)^\\s*chain (\\S+) \\{");
    private static final Pattern SET = Pattern.compile("(?m)^\\s*(set|map) (\\S+) \\{");

    /** Creates an IPv4 ruleset. */
    Ruleset(
            String table,
            String frame,
            Table<String, RoundRobinRule> spreads,
            SortedMap<String, Table<String, String>> elements) {
        this("ip", table, frame, spreads, elements);
    }

    Ruleset {
        elements = Immutable.sorted((Map<String, Table<String, String>>) elements);
    }

    /** Returns a script that atomically replaces the table. For {@code start}, see {@link RoundRobinRule#text}. */
    String whole(IntUnaryOperator start) {
        return removal(family, table) + declared() + content(start);
    }

    /** Like {@link #whole}, but keeps the table itself. {@code there} lists its current chains. */
    String refill(List<String> there, IntUnaryOperator start) {
        var text = new StringBuilder("flush table " + name() + "\n").append(declared());
        SET.matcher(frame)
                .results()
                .forEach(set -> text.append("flush %s %s %s\n".formatted(set.group(1), name(), set.group(2))));
        var framed = chains(frame);
        there.stream()
                .filter(chain -> !framed.contains(chain) && !spreads.contains(chain))
                .forEach(chain -> text.append("delete chain %s %s\n".formatted(name(), chain)));
        return text.append(content(start)).toString();
    }

    /** Returns the names of the chains declared in nftables text. */
    static List<String> chains(String text) {
        return CHAIN.matcher(text).results().map(chain -> chain.group(1)).toList();
    }

    private String declared() {
        return "table " + name() + " {\n" + frame + "}\n";
    }

    private String content(IntUnaryOperator start) {
        var text = new StringBuilder();
        spreads.forEach((name, spread) -> text.append(addChain(name, spread, start)));
        elements.forEach((set, all) -> {
            var some = new TreeMap<String, String>();
            all.forEach(some::put);
            text.append(element("add", set, some));
        });
        return text.toString();
    }

    private String name() {
        return family + " " + table;
    }

    /** Returns a script that removes an IPv4 table and succeeds even if the table does not exist. */
    static String removal(String table) {
        return removal("ip", table);
    }

    static String removal(String family, String table) {
        return "table %1$s %2$s\ndelete table %1$s %2$s\n".formatted(family, table);
    }

    /** Returns a script that atomically turns {@code before} into this ruleset; empty if they are equal. */
    String since(Ruleset before, IntUnaryOperator start) {
        if (!table.equals(before.table) || !frame.equals(before.frame)) {
            return whole(start);
        }
        var text = new StringBuilder();
        var left = new ArrayList<String>();
        before.spreads.forEachChange(
                spreads,
                (name, spread) -> text.append(
                        before.spreads.contains(name)
                                ? "flush chain %s %s\n".formatted(name(), name) + rule(name, spread, start)
                                : addChain(name, spread, start)),
                left::add);
        var added = new StringBuilder();
        var sets = new TreeSet<>(before.elements.keySet());
        sets.addAll(elements.keySet());
        for (var set : sets) {
            var old = before.elementsOf(set);
            var gone = new TreeMap<String, String>();
            var come = new TreeMap<String, String>();
            old.forEachChange(
                    elementsOf(set),
                    (element, value) -> {
                        old.get(element).ifPresent(was -> gone.put(element, was));
                        come.put(element, value);
                    },
                    element -> gone.put(element, old.get(element).orElseThrow()));
            text.append(element("delete", set, gone));
            added.append(element("add", set, come));
        }
        text.append(added);
        left.forEach(name -> text.append("flush chain %1$s %2$s\ndelete chain %1$s %2$s\n".formatted(name(), name)));
        return text.toString();
    }

    Table<String, String> elementsOf(String set) {
        return elements.getOrDefault(set, Table.empty());
    }

    private String addChain(String name, RoundRobinRule spread, IntUnaryOperator start) {
        return "add chain %s %s\n".formatted(name(), name) + rule(name, spread, start);
    }

    private String rule(String name, RoundRobinRule spread, IntUnaryOperator start) {
        return "add rule %s %s %s\n".formatted(name(), name, spread.text(start));
    }

    private String element(String verb, String set, SortedMap<String, String> some) {
        return some.isEmpty()
                ? ""
                : some.entrySet().stream()
                        .map(entry ->
                                entry.getValue().isEmpty() ? entry.getKey() : entry.getKey() + " : " + entry.getValue())
                        .collect(Collectors.joining(", ", "%s element %s %s { ".formatted(verb, name(), set), " }\n"));
    }
}
