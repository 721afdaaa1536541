package io.stackctl.cli.output;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

class LiveAreaTest {
    @Test
    void nothingIsDrawnAfterAnInterruption() {
        var bytes = new ByteArrayOutputStream();
        var exiting = new AtomicBoolean();
        var area = new LiveArea(new PrintStream(bytes, true, StandardCharsets.UTF_8), exiting::get);
        area.draw(List.of("moving"), List.of("still"));

        exiting.set(true);
        area.end();
        area.draw(List.of("late"), List.of("late"));
        area.end();

        assertThat(bytes.toString(StandardCharsets.UTF_8)).isEqualTo("moving\n\u001b[1A\r\u001b[Jstill\n");
    }
}
