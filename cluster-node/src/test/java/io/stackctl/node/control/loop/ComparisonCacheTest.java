package io.stackctl.node.control.loop;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class ComparisonCacheTest {
    private final ComparisonCache comparisons = new ComparisonCache(256);
    private final List<String> compared = new ArrayList<>();
    private final Longer longer = new Longer();

    private final class Longer implements BiFunction<List<Integer>, List<Integer>, Integer> {
        @Override
        public Integer apply(List<Integer> before, List<Integer> after) {
            compared.add(before + " " + after);
            return after.size() - before.size();
        }
    }

    @Test
    void whatAllNodesShareIsComparedOnce() {
        var before = List.of(1);
        var after = List.of(1, 2);
        assertThat(IntStream.range(0, 500).map(_ -> comparisons.between(before, after, longer)))
                .containsOnly(1);
        assertThat(compared).containsExactly("[1] [1, 2]");
    }

    @Test
    void anotherQueryAboutTheSameIsAnother() {
        var before = List.of(1);
        var after = List.of(1, 2);
        BiFunction<List<Integer>, List<Integer>, String> text = (_, now) -> now.toString();
        assertThat(comparisons.between(before, after, longer)).isEqualTo(1);
        assertThat(comparisons.between(before, after, text)).isEqualTo("[1, 2]");
        assertThat(comparisons.between(after, before, longer)).isEqualTo(-1);
    }

    @Test
    void oldOnesAreForgotten() {
        var first = List.of(1);
        var second = List.of(1, 2);
        assertThat(comparisons.between(first, second, longer)).isEqualTo(1);
        for (int i = 0; i < 1_000; i++) {
            assertThat(comparisons.between(List.of(10 + i), second, longer)).isEqualTo(1);
        }
        assertThat(comparisons.between(first, second, longer)).isEqualTo(1);
        assertThat(compared).filteredOn("[1] [1, 2]"::equals).hasSize(2);
    }
}
