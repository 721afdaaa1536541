package io.stackctl.benchmark;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.stream.Collectors;
import tools.jackson.databind.json.JsonMapper;

/** The measurements of one run of a benchmark, which its results file stores together with the measured commit. */
record ResultTable(String commit, List<Cell> cells) {
    record Cell(String row, String column, String unit, List<Double> values) {
        String median() {
            var sorted = values.stream().sorted().toList();
            double median = (sorted.get((sorted.size() - 1) / 2) + sorted.get(sorted.size() / 2)) / 2;
            boolean whole = median >= 100 || (unit.isEmpty() && median == Math.rint(median));
            var format = whole ? "%,.0f %s" : median >= 1 ? "%.1f %s" : "%.2f %s";
            return String.format(Locale.ROOT, format, median, unit).strip().replace(" %", "%");
        }
    }

    ResultTable(String commit) {
        this(commit, new ArrayList<>());
    }

    static ResultTable read(Path file) {
        return JsonMapper.shared().readValue(file, ResultTable.class);
    }

    ResultTable withoutColumn(String column) {
        return new ResultTable(
                commit,
                cells.stream().filter(cell -> !cell.column().equals(column)).toList());
    }

    /** Like {@link #write}, but keeps the other columns that the file has for the same commit. */
    void writeColumns(Path file) throws IOException {
        var merged = Files.exists(file) && read(file).commit().equals(commit) ? read(file) : new ResultTable(commit);
        var measured = distinct(Cell::column);
        merged.cells.removeIf(cell -> measured.contains(cell.column()));
        merged.cells.addAll(cells);
        merged.write(file);
    }

    /** Writes one cell per line, so that the diff of two runs is readable. */
    void write(Path file) throws IOException {
        var lines = cells.stream().map(JsonMapper.shared()::writeValueAsString).collect(Collectors.joining(",\n  "));
        Files.writeString(file, "{\"commit\":\"%s\",\"cells\":[\n  %s\n]}\n".formatted(commit, lines));
    }

    void add(String row, String column, Duration time) {
        add(row, column, "s", time.toNanos() / 1e9);
    }

    /** Records the time since {@code begin}, a {@link System#nanoTime} value. */
    void addSince(String row, String column, long begin) {
        add(row, column, Duration.ofNanos(System.nanoTime() - begin));
    }

    void add(String row, String column, String unit, double value) {
        System.out.printf(Locale.ROOT, "%-25s %-75s %10.2f %s%n", column, row, value, unit);
        if (at(row, column).isEmpty()) {
            cells.add(new Cell(row, column, unit, new ArrayList<>()));
        }
        at(row, column).getFirst().values().add(Math.round(value * 1000) / 1000.0);
    }

    private List<Cell> at(String row, String column) {
        return cells.stream()
                .filter(cell -> cell.row().equals(row) && cell.column().equals(column))
                .toList();
    }

    /** The medians as a Markdown table. */
    String markdown() {
        var columns = distinct(Cell::column);
        var text = new StringBuilder("| Measurement | " + String.join(" | ", columns) + " |\n");
        text.append("| --- |").append(" ---: |".repeat(columns.size())).append('\n');
        for (var row : distinct(Cell::row)) {
            text.append("| ").append(row).append(" |");
            for (var column : columns) {
                at(row, column).forEach(cell -> text.append(' ').append(cell.median()));
                text.append(" |");
            }
            text.append('\n');
        }
        return text.toString();
    }

    private List<String> distinct(Function<Cell, String> name) {
        return cells.stream().map(name).distinct().toList();
    }
}
