package io.stackctl.node.volume.files;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CopyPacerTest {
    @TempDir
    private Path pressure;

    @ParameterizedTest
    @CsvSource({"0, 0, 0", "10, 0, 10", "0, 20, 20", "10, 20, 30", "9000, 9000, 50"})
    void aCopyRestsAsLongAsProcessesHaveWaited(int cpuMillis, int diskMillis, int restMillis) throws IOException {
        write("cpu", 700);
        write("io", 900);
        var pacer = new CopyPacer(pressure);
        write("cpu", 700 + cpuMillis);
        write("io", 900 + diskMillis);
        assertThat(pacer.rest()).hasMillis(restMillis);
    }

    @Test
    void aKernelWithoutTheCountersDelaysNothing() {
        assertThat(new CopyPacer(pressure).rest()).isZero();
    }

    private void write(String resource, int millis) throws IOException {
        Files.writeString(
                pressure.resolve(resource),
                "some avg10=0.00 avg60=0.00 avg300=0.00 total=" + millis + "000\nfull avg10=0.00 total=5\n");
    }
}
