package io.stackctl.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Random;
import java.util.TreeMap;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

class KeyPrefixTest {
    /** The characters on either side of each boundary that the prefix treats specially. */
    private static final String CHARACTERS = "\0ab~\u007f\u0080\u00ff\u0100\uffff";

    @Test
    void aTableOrdersAndFindsAnyIdsAsASortedMapDoes() {
        agreesWithSortedMap(NodeId::new);
        agreesWithSortedMap(text -> new SpecKey(new ServiceId(text), SpecVersion.FIRST));
        agreesWithSortedMap(text -> new ServiceId("common" + text));
    }

    private static <K extends Comparable<K>> void agreesWithSortedMap(Function<String, K> keys) {
        var random = new Random(3);
        var table = Table.<K, Integer>empty();
        var map = new TreeMap<K, Integer>();
        for (int round = 0; round < 5_000; round++) {
            var text = new StringBuilder();
            random.ints(1 + random.nextInt(4), 0, CHARACTERS.length())
                    .forEach(at -> text.append(CHARACTERS.charAt(at)));
            var key = keys.apply(text.toString());
            assertThat(table.get(key).orElse(null)).isEqualTo(map.get(key));
            if (random.nextInt(4) == 0) {
                table = table.without(key);
                map.remove(key);
            } else {
                table = table.with(key, round);
                map.put(key, round);
            }
        }
        assertThat(table.keys().toList()).isEqualTo(map.keySet().stream().toList());
    }
}
