package io.stackctl.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.fixtures.Commands;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class InstalledFilesTest {
    private static final String OWN_CHOICE = "-Djdk.lang.Process.launchMechanism=POSIX_SPAWN";

    @Test
    void daemonOnTheHostsJavaNeedsNeitherItsSpawnHelperNorItsLibraryFiles() {
        assertThat(probe(List.of(), "--help"))
                .contains("launches with FORK")
                .anyMatch(line -> line.endsWith("/libmanagement_ext.so"));
    }

    @Test
    void daemonKeepsTheLaunchMechanismOfItsOptions() {
        assertThat(probe(List.of(OWN_CHOICE), "--help")).contains("launches with POSIX_SPAWN");
    }

    @Test
    void standbyAlwaysForks() {
        assertThat(probe(List.of(OWN_CHOICE), "--help", KeepDns.OPTION, "true")).contains("launches with FORK");
    }

    private static List<String> probe(List<String> options, String... arguments) {
        var command = new ArrayList<>(Commands.java(Probe.class));
        command.add(1, "--add-opens=java.base/java.lang=ALL-UNNAMED");
        command.addAll(1, options);
        command.addAll(List.of(arguments));
        return Commands.output(command.toArray(String[]::new));
    }

    /** Runs the entry point, and prints the mechanism that Java has really chosen and the mapped files. */
    static final class Probe {
        private Probe() {}

        public static void main(String[] arguments) throws Exception {
            Main.main(arguments);
            var mechanism = Class.forName("java.lang.ProcessImpl").getDeclaredField("launchMechanism");
            mechanism.setAccessible(true);
            System.out.println("launches with " + mechanism.get(null));
            Files.readAllLines(Path.of("/proc/self/maps")).forEach(System.out::println);
        }
    }
}
