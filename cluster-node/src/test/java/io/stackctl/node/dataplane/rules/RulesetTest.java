package io.stackctl.node.dataplane.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.Table;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class RulesetTest {
    private static final Ruleset EMPTY = of(Map.of());

    private static int first(int targets) {
        return 0;
    }

    /** Builds a table with a chain for each service, and the map that jumps to those chains. */
    private static Ruleset of(Map<String, List<String>> services) {
        var spreads = Table.<String, RoundRobinRule>empty();
        var elements = Table.<String, String>empty();
        for (var service : services.entrySet()) {
            spreads = spreads.with("to-" + service.getKey(), new RoundRobinRule("", service.getValue()));
            elements = elements.with(service.getKey(), "goto to-" + service.getKey());
        }
        var sets = new TreeMap<>(Map.of("services", elements));
        return new Ruleset("t", " map services { type ipv4_addr : verdict; }\n", spreads, sets);
    }

    @Test
    void aChangeNamesOnlyWhatDiffers() {
        var before = of(Map.of("10.0.0.8", List.of("10.0.0.1"), "10.0.0.9", List.of("10.0.0.2")));
        var after = of(Map.of("10.0.0.8", List.of("10.0.0.1"), "10.0.0.9", List.of("10.0.0.2", "10.0.0.3")));
        assertThat(after.updateScript(before, RulesetTest::first)).isEqualTo("""
                flush chain ip t to-10.0.0.9
                add rule ip t to-10.0.0.9  dnat to numgen inc mod 2 map { 0 : 10.0.0.2, 1 : 10.0.0.3 }
                """);
        assertThat(after.updateScript(after, RulesetTest::first)).isEmpty();
    }

    /**
     * The kernel rejects an element that refers to a missing chain, and refuses to delete a chain that an element
     * refers to.
     */
    @Test
    void aChainIsThereBeforeAnythingRoutesToItAndGoesAfterThat() {
        var one = of(Map.of("10.0.0.8", List.of("10.0.0.1")));
        assertThat(one.updateScript(EMPTY, RulesetTest::first)).isEqualTo("""
                add chain ip t to-10.0.0.8
                add rule ip t to-10.0.0.8  dnat to numgen inc mod 1 map { 0 : 10.0.0.1 }
                add element ip t services { 10.0.0.8 : goto to-10.0.0.8 }
                """);
        assertThat(EMPTY.updateScript(one, RulesetTest::first)).isEqualTo("""
                delete element ip t services { 10.0.0.8 : goto to-10.0.0.8 }
                flush chain ip t to-10.0.0.8
                delete chain ip t to-10.0.0.8
                """);
    }

    @Test
    void anotherFrameReplacesTheWholeTableInOneStep() {
        var other = new Ruleset("t", " chain c { }\n", Table.empty(), new TreeMap<>());
        assertThat(other.updateScript(EMPTY, RulesetTest::first)).isEqualTo("""
                table ip t
                delete table ip t
                table ip t {
                 chain c { }
                }
                """);
    }

    /**
     * The kernel starts with the first target whenever a rule is replaced, so the last tasks would get less traffic.
     */
    @Test
    void aNewRuleMayBeginWithAnyOfItsTargets() {
        assertThat(new RoundRobinRule("x", List.of("a", "b", "c")).text(_ -> 2))
                .isEqualTo("x dnat to numgen inc mod 3 map { 0 : c, 1 : a, 2 : b }");
    }
}
