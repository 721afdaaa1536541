package io.stackctl.node.io;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Metadata;
import io.grpc.Status;
import io.stackctl.wire.ProblemTrailer;
import io.stackctl.wire.proto.Problem;
import io.stackctl.wire.proto.ProblemKind;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

class StatusTruncatorTest {
    private static final int ROOM = 7000;

    private static Metadata problem(List<String> details) {
        var trailers = new Metadata();
        trailers.put(
                ProblemTrailer.KEY,
                Problem.newBuilder()
                        .setKind(ProblemKind.PROBLEM_KIND_CANNOT_BE_PLACED)
                        .addAllDetails(details)
                        .build());
        return trailers;
    }

    @Test
    void whatFitsIsLeftAlone() {
        var trailers = problem(List.of("n1: is full"));
        var status = Status.FAILED_PRECONDITION.withDescription("nothing fits:\n  n1: is full");
        assertThat(StatusTruncator.truncate(status, trailers, ROOM)).isSameAs(status);
        assertThat(trailers.get(ProblemTrailer.KEY))
                .extracting(Problem::getDetailsList)
                .isEqualTo(List.of("n1: is full"));
    }

    @Test
    void theKindOfTheProblemAndWholeLinesArriveWhereTheRestHasNoRoom() {
        var lines = Collections.nCopies(500, "n1: is full, and so is its größerer neighbour");
        var trailers = problem(lines);
        var status = Status.FAILED_PRECONDITION.withDescription(String.join("\n", lines));

        var fitted = StatusTruncator.truncate(status, trailers, ROOM);

        assertThat(fitted.getDescription())
                .hasSizeBetween(ROOM / 2, ROOM)
                .startsWith(lines.getFirst() + "\n")
                .endsWith("neighbour\n... (shortened)");
        assertThat(trailers.get(ProblemTrailer.KEY))
                .extracting(Problem::getKind)
                .isEqualTo(ProblemKind.PROBLEM_KIND_CANNOT_BE_PLACED);
    }

    @Test
    void oneEndlessLineIsCutBetweenCharacters() {
        var fitted = StatusTruncator.truncate(Status.INTERNAL.withDescription("😀".repeat(5000)), new Metadata(), ROOM);
        assertThat(fitted.getDescription()).matches("(😀)+\n\\.\\.\\. \\(shortened\\)");
    }
}
