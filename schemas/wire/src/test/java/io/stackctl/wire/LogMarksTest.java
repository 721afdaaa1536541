package io.stackctl.wire;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.wire.proto.LogLine;
import io.stackctl.wire.proto.LogMark;
import io.stackctl.wire.proto.LogOptions;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests resuming log streams without duplicating lines. */
class LogMarksTest {
    private final LogMarks marks = new LogMarks(List.of());

    private static LogLine line(String task, long nanos) {
        return LogLine.newBuilder().setTaskId(task).setNanos(nanos).build();
    }

    private static LogMark mark(String task, long nanos, int lines) {
        return LogMark.newBuilder()
                .setTaskId(task)
                .setNanos(nanos)
                .setLines(lines)
                .build();
    }

    @Test
    void linesOfOneTimeAreDistinguishedByTheirNumber() {
        assertThat(List.of(line("a", 5), line("a", 7), line("a", 7))).allMatch(marks::accept);

        assertThat(marks.resume("a")).contains(mark("a", 7, 2));

        assertThat(marks.accept(line("a", 7))).isFalse();
        assertThat(marks.accept(line("a", 7))).isFalse();
        assertThat(marks.accept(line("a", 7)))
                .as("the third line with that timestamp")
                .isTrue();
        assertThat(marks.accept(line("a", 8))).isTrue();
        assertThat(marks.all()).containsExactly(mark("a", 8, 1));
    }

    @Test
    void aClientThatSendsEverythingAgainIsPassedOverUpToTheMark() {
        assertThat(marks.accept(line("a", 7))).isTrue();
        assertThat(marks.resume("a")).isPresent();
        assertThat(marks.accept(line("a", 3))).isFalse();
        assertThat(marks.accept(line("a", 7))).isFalse();
        assertThat(marks.accept(line("a", 9))).isTrue();
        assertThat(marks.accept(line("a", 8)))
                .as("two writers of one container")
                .isTrue();
    }

    @Test
    void marksOfAnotherReaderAreGoneOnFrom() {
        var next = new LogMarks(List.of(mark("a", 7, 1)));
        assertThat(next.accept(line("a", 7))).isFalse();
        assertThat(next.accept(line("b", 2))).isTrue();
        assertThat(next.accept(line("a", 8))).isTrue();
    }

    @Test
    void aClientThatWantedNoOldLinesGetsThoseSinceTheFirstQuery() {
        var all = LogOptions.newBuilder().setFollow(true).setTail(-1).build();
        assertThat(LogMarks.resumeOptions(all, Instant.ofEpochSecond(9))).isEqualTo(all);
        assertThat(LogMarks.resumeOptions(all.toBuilder().setTail(0).build(), Instant.ofEpochSecond(9)))
                .isEqualTo(all.toBuilder().setSince(9_000_000_000L).build());
    }
}
