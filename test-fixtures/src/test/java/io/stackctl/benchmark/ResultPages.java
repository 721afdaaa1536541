package io.stackctl.benchmark;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Generates the tables of figures in the manual from the results files. A table starts at {@code <!-- results of
 * NAME... -->} and ends at {@code <!-- end -->}. It keeps the rows that it has, and takes their figures from those
 * benchmarks. With {@code rows} in place of {@code results}, it does not name the measured commit. A table without rows
 * gets all of them, as soon as its benchmarks have results.
 */
final class ResultPages {
    private static final Path HOME = Path.of("..");
    static final List<Path> PAGES = List.of(HOME.resolve("docs/benchmarks.md"), HOME.resolve("README.md"));

    private static final Pattern TABLE =
            Pattern.compile("(<!-- (results|rows) of ([a-z -]+) -->\n)(.*?)(?=<!-- end -->)", Pattern.DOTALL);
    private static final Pattern ROW = Pattern.compile("(?m)^\\| (?!Measurement|---)(.+?) \\|");

    private ResultPages() {}

    static Path file(String benchmark) {
        return HOME.resolve("docs/benchmarks/" + benchmark + ".json");
    }

    public static void main(String[] arguments) throws IOException {
        for (var page : PAGES) {
            Files.writeString(page, generate(Files.readString(page)));
        }
    }

    static String generate(String page) {
        return TABLE.matcher(page).replaceAll(block -> Matcher.quoteReplacement(block.group(1) + table(block)));
    }

    private static String table(MatchResult block) {
        var files =
                Stream.of(block.group(3).split(" ", -1)).map(ResultPages::file).toList();
        boolean hasRows = ROW.matcher(block.group(4)).find();
        if (!hasRows && !files.stream().allMatch(Files::exists)) {
            return "Not measured yet.\n";
        }
        var sources = files.stream().map(ResultTable::read).toList();
        var cells = sources.stream().flatMap(source -> source.cells().stream()).toList();
        var selected = hasRows ? new ResultTable("") : new ResultTable("", cells);
        ROW.matcher(block.group(4)).results().map(row -> row.group(1)).forEach(row -> {
            var found = cells.stream().filter(cell -> cell.row().equals(row)).toList();
            if (!selected.cells().addAll(found)) {
                throw new IllegalStateException("no results file of " + block.group(3) + " has the row: " + row);
            }
        });
        String table = selected.markdown() + "\n";
        if (block.group(2).equals("rows")) {
            return table;
        }
        String commits = sources.stream().map(ResultTable::commit).distinct().collect(Collectors.joining(" and "));
        return table + "Measured at commit " + commits + ".\n";
    }
}
