package io.stackctl.cli.framework;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.fixtures.Await;
import io.stackctl.wire.process.ChildProcesses.Lifetime;
import io.stackctl.wire.process.Program;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class InterruptionTest {
    /** A command that waits for a build. Its first line of output is the daemon's process ID. */
    static final class InterruptedCommand {
        private InterruptedCommand() {}

        public static void main(String[] arguments) throws IOException, InterruptedException {
            Interruption.install();
            Process daemon = sleeper().lifetime(Lifetime.DAEMON).start();
            Process connection = sleeper().lifetime(Lifetime.CONNECTION).start();
            Process build = new Program(List.of("sh", "-c", "(trap '' TERM; echo; exec sleep 600) & wait")).start();
            var _ = build.getInputStream().read();
            try (var _ = new Interruption(
                    () -> System.out.println("build " + build.isAlive() + ", connection " + connection.isAlive()))) {
                System.out.println(daemon.pid());
                build.waitFor();
            }
            System.out.println("the command went on");
        }

        private static Program sleeper() {
            return new Program(List.of("sleep", "600"));
        }
    }

    @Test
    void everyProgramButADaemonEndsAndAConnectionLastsUntilAfterTheCleanup() throws Exception {
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        Process command = new ProcessBuilder(
                        java, "-cp", System.getProperty("java.class.path"), InterruptedCommand.class.getName())
                .start();
        long daemon = Long.parseLong(command.inputReader().readLine());
        List<ProcessHandle> started = command.descendants().toList();
        try {
            assertThat(started).hasSize(4);

            command.toHandle().destroy();

            assertThat(command.waitFor(1, TimeUnit.MINUTES)).isTrue();
            assertThat(command.inputReader().lines()).containsExactly("build false, connection true");
            // A process that has ended, but is not reaped yet, has no command.
            Await.until(
                    "only the daemon is left",
                    () -> started.stream()
                            .filter(process -> process.info().command().isPresent())
                            .map(ProcessHandle::pid)
                            .toList()
                            .equals(List.of(daemon)));
        } finally {
            started.forEach(ProcessHandle::destroyForcibly);
            command.destroyForcibly();
        }
    }
}
