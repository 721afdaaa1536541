package io.stackctl.cli.build;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.GlobalOptions;
import io.stackctl.cli.framework.Terminal;
import io.stackctl.fixtures.Await;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.io.SequenceInputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BuildOutputTest {
    private final ByteArrayOutputStream err = new ByteArrayOutputStream();

    private BuildOutput output() {
        var stream = new PrintStream(err, true, StandardCharsets.UTF_8);
        var terminal = new Terminal(stream, stream, InputStream.nullInputStream(), false, false, false);
        CommandContext.Connector none = _ -> {
            throw new AssertionError("no cluster is needed");
        };
        return new BuildOutput(
                new CommandContext(terminal, Map.of(), InstantSource.system(), none, new GlobalOptions()), false);
    }

    private static InputStream text(String text) {
        return new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8));
    }

    private String printed() {
        return err.toString(StandardCharsets.UTF_8);
    }

    @ParameterizedTest
    @CsvSource({"#5 [2/3] RUN make, [2/3] RUN make", "Step 2/3 : RUN make, Step 2/3 : RUN make"})
    void aLongBuildShowsItsStep(String line, String step) throws IOException {
        var silence = new InputStream() {
            @Override
            public int read() {
                Await.until(
                        "the step is shown",
                        Duration.ofSeconds(20),
                        () -> printed().contains("so far: " + step));
                return -1;
            }

            @Override
            public int read(byte[] bytes, int offset, int length) {
                return read();
            }
        };

        output().read(new SequenceInputStream(text(line + "\n#5 0.3 compiling\n"), silence), Duration.ofMillis(10));

        assertThat(printed()).doesNotContain("compiling");
    }

    @Test
    void aFailureShowsTheEndOfAnEndlessOutput() throws IOException {
        var output = output();
        output.read(text("a line of the log\n".repeat(200_000) + "the error\n"));

        assertThat(output.explainFailure()).isEmpty();
        assertThat(printed())
                .contains("the beginning of the output is omitted")
                .endsWith("the error\n")
                .hasSizeLessThan(3 << 20);
    }
}
