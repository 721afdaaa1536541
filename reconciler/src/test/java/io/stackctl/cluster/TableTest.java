package io.stackctl.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class TableTest {
    private static final int ROWS = 300;

    /** Applies the changes that {@link Table#forEachChange} reports to {@code from}. */
    private static Table<Integer, Integer> changed(Table<Integer, Integer> from, Table<Integer, Integer> to) {
        var put = new ArrayList<Integer>();
        var removed = new ArrayList<Integer>();
        var result = new ArrayList<Table<Integer, Integer>>();
        result.add(from);
        from.forEachChange(
                to,
                (key, value) -> {
                    put.add(key);
                    result.add(result.getLast().with(key, value));
                },
                key -> {
                    removed.add(key);
                    result.add(result.getLast().without(key));
                });
        assertThat(put).isSorted().doesNotHaveDuplicates();
        assertThat(removed).noneMatch(put::contains);
        assertThat(removed).isSorted().doesNotHaveDuplicates();
        for (int key : put) {
            assertThat(from.get(key)).isNotEqualTo(to.get(key));
        }
        return result.getLast();
    }

    @Test
    void theChangesBetweenTwoTablesLeadFromOneToTheOther() {
        var random = new Random(5);
        var table = Table.<Integer, Integer>empty();
        var earlier = new ArrayList<Table<Integer, Integer>>();
        for (int round = 0; round < 2_000; round++) {
            int key = random.nextInt(ROWS);
            table = random.nextInt(3) == 0 ? table.without(key) : table.with(key, random.nextInt(4));
            earlier.add(table);
            var before = earlier.get(Math.max(0, round - random.nextInt(20)));
            assertThat(changed(before, table)).isEqualTo(table);
            assertThat(changed(table, before)).isEqualTo(before);
        }
        assertThat(changed(Table.empty(), table)).isEqualTo(table);
        assertThat(changed(table, Table.empty())).isEqualTo(Table.empty());
    }

    @Test
    void whatTwoTablesShareIsNotInspected() {
        var table = Table.<Integer, Watched>empty();
        for (int key = 0; key < 10_000; key++) {
            table = table.with(key, new Watched(key));
        }
        Watched.compared = 0;
        var reported = new ArrayList<Integer>();
        table.forEachChange(table.with(5_000, new Watched(-1)), (key, _) -> reported.add(key), reported::add);
        assertThat(reported).containsExactly(5_000);
        assertThat(Watched.compared).isLessThan(50);
    }

    @Test
    void tablesAreEqualWhenTheirRowsAreWhateverOrderTheyCameIn() {
        var random = new Random(7);
        var tables = new ArrayList<Table<Integer, Integer>>();
        var maps = new ArrayList<TreeMap<Integer, Integer>>();
        var table = Table.<Integer, Integer>empty();
        var map = new TreeMap<Integer, Integer>();
        for (int round = 0; round < 600; round++) {
            int key = random.nextInt(6);
            if (random.nextInt(4) == 0) {
                table = table.without(key);
                map.remove(key);
            } else {
                int value = random.nextInt(2);
                table = table.with(key, value);
                map.put(key, value);
            }
            for (int earlier = 0; earlier < round; earlier++) {
                assertThat(table.equals(tables.get(earlier))).isEqualTo(map.equals(maps.get(earlier)));
            }
            tables.add(table);
            maps.add(new TreeMap<>(map));
        }
    }

    /** Counts how often rows are compared. */
    private static final class Watched {
        private static int compared;
        private final int value;

        Watched(int value) {
            this.value = value;
        }

        @Override
        public boolean equals(Object other) {
            compared++;
            return other instanceof Watched that && that.value == value;
        }

        @Override
        public int hashCode() {
            return value;
        }
    }
}
