package io.stackctl.benchmark;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ResultPagesTest {
    @Test
    void thePagesShowTheFiguresOfTheResultsFiles() throws IOException {
        for (var page : ResultPages.PAGES) {
            var text = Files.readString(page);
            assertThat(text).as("%s", page).contains("<!-- end -->").isEqualTo(ResultPages.generate(text));
        }
    }

    @Test
    void aTableKeepsOnlyItsRowsAndNamesTheCommit() {
        var results = ResultTable.read(ResultPages.file("cluster"));
        String row = results.cells().getLast().row();

        String page = ResultPages.generate("<!-- results of cluster -->\n| " + row + " | |\n<!-- end -->");

        assertThat(page.lines().filter(line -> line.startsWith("|"))).hasSize(3);
        assertThat(page).contains("| " + row + " | ", "Measured at commit " + results.commit() + ".");
    }

    @Test
    void aTableWithoutRowsGetsAllOfThemOnceItHasResults() {
        assertThat(ResultPages.generate("<!-- results of unmeasured -->\n<!-- end -->"))
                .contains("Not measured yet.");
        assertThat(ResultPages.generate("<!-- results of cluster -->\nNot measured yet.\n<!-- end -->"))
                .contains(ResultTable.read(ResultPages.file("cluster")).markdown())
                .doesNotContain("Not measured");
    }

    @Test
    void aRowThatNoBenchmarkMeasuresIsAnError() {
        assertThatThrownBy(() -> ResultPages.generate("<!-- rows of cluster -->\n| Invented | 1 s |\n<!-- end -->"))
                .hasMessageEndingWith("has the row: Invented");
    }

    @Test
    void columnsAreKeptOnlyForTheSameCommit(@TempDir Path directory) throws IOException {
        var file = directory.resolve("results.json");
        int seconds = 0;
        for (var run :
                List.of(Map.entry("old", "a"), Map.entry("new", "b"), Map.entry("new", "c"), Map.entry("new", "c"))) {
            var table = new ResultTable(run.getKey());
            table.add("Backup", run.getValue(), Duration.ofSeconds(++seconds));
            table.writeColumns(file);
        }

        assertThat(ResultTable.read(file).markdown())
                .startsWith("| Measurement | b | c |")
                .endsWith("| Backup | 2.0 s | 4.0 s |\n");
    }

    @Test
    void aStoredTableShowsMediansAndLeavesUnmeasuredCellsEmpty(@TempDir Path directory) throws IOException {
        var table = new ResultTable("abc");
        for (int millis : new int[] {9_000, 1_000, 2_000}) {
            table.add("Deploy", "one", Duration.ofMillis(millis));
        }
        table.add("Writes", "two", "", 1_200);
        table.add("Writes", "two", "", 1_300);
        table.write(directory.resolve("results.json"));

        var stored = ResultTable.read(directory.resolve("results.json"));

        assertThat(stored.commit()).isEqualTo("abc");
        assertThat(stored.markdown()).endsWith("| Deploy | 2.0 s | |\n| Writes | | 1,250 |\n");
    }
}
