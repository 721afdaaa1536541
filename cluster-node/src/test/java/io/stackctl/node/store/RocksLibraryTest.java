package io.stackctl.node.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RocksLibraryTest {
    @TempDir
    private Path temporary;

    /** Loads the native library and then exits like a killed daemon. */
    static final class Killed {
        private Killed() {}

        public static void main(String[] arguments) {
            RocksSettings.register();
            Runtime.getRuntime().halt(0);
        }
    }

    @Test
    void aKilledDaemonLeavesNoLibraryBehind() throws IOException, InterruptedException {
        var process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Djava.io.tmpdir=" + temporary,
                        "--enable-native-access=ALL-UNNAMED",
                        "-cp",
                        System.getProperty("java.class.path"),
                        Killed.class.getName())
                .redirectErrorStream(true)
                .start();
        var output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

        assertThat(process.waitFor()).as(output).isZero();
        assertThat(temporary).isEmptyDirectory();
    }
}
