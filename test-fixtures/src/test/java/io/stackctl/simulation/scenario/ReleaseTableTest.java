package io.stackctl.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.release.ReleaseOperation;
import io.stackctl.release.ReleaseState;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks that the table of operations in the manual matches the one that the planners use. */
class ReleaseTableTest {
    @Test
    void theManualHasEveryOperationInEveryState() throws IOException {
        var lines = Files.readAllLines(Path.of("../docs/reference/releases.md"));
        var table = lines.stream()
                .dropWhile(line -> !line.startsWith("| operation |"))
                .takeWhile(line -> line.startsWith("|"))
                .map(ReleaseTableTest::cells)
                .toList();

        assertThat(table.getFirst())
                .isEqualTo(Stream.of(ReleaseState.values())
                        .map(ReleaseTableTest::word)
                        .toList());
        assertThat(table.subList(2, table.size()))
                .isEqualTo(Stream.of(ReleaseOperation.values())
                        .map(operation -> Stream.of(ReleaseState.values())
                                .map(state -> word(operation.in(state)))
                                .toList())
                        .toList());
    }

    /** Returns the cells after the first, which names the operation. */
    private static List<String> cells(String row) {
        return Stream.of(row.split("\\|", 0)).skip(2).map(String::strip).toList();
    }

    private static String word(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
}
