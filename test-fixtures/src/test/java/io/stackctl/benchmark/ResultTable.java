package io.stackctl.benchmark;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Collects measurements by row and column, and prints their medians as a table for {@code docs/benchmarks.md}. */
final class ResultTable {
    private final Figures figures = new Figures();
    private final Set<String> columns = new LinkedHashSet<>();
    private final Map<String, Map<String, Cell>> rows = new LinkedHashMap<>();

    private record Cell(String unit, List<Double> values) {
        String text() {
            double median = values.stream().sorted().toList().get((values.size() - 1) / 2);
            var format =
                    median >= 100 || median == Math.rint(median) ? "%,.0f %s" : median >= 1 ? "%.1f %s" : "%.2f %s";
            return String.format(Locale.ROOT, format, median, unit).strip();
        }
    }

    void add(String row, String column, Duration time) {
        figures.add(column + ": " + row, time);
        put(row, column, "s", time.toNanos() / 1e9);
    }

    void add(String row, String column, String unit, double value) {
        figures.add(column + ": " + row, unit, value);
        put(row, column, unit, value);
    }

    private void put(String row, String column, String unit, double value) {
        columns.add(column);
        rows.computeIfAbsent(row, _ -> new HashMap<>())
                .computeIfAbsent(column, _ -> new Cell(unit, new ArrayList<>()))
                .values()
                .add(value);
    }

    /** Prints the table, and writes the figures to the JSON file. */
    void finish(Path results) throws IOException {
        System.out.println("\n| Measurement | " + String.join(" | ", columns) + " |");
        System.out.println("| --- |" + " ---: |".repeat(columns.size()));
        rows.forEach((row, cells) -> System.out.println(columns.stream()
                .map(column ->
                        Optional.ofNullable(cells.get(column)).map(Cell::text).orElse(""))
                .collect(Collectors.joining(" | ", "| " + row + " | ", " |"))));
        figures.write(results);
    }
}
