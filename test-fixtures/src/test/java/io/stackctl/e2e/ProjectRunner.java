package io.stackctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.github.dockerjava.api.model.Container;
import io.stackctl.cli.CliRun;
import io.stackctl.fixtures.lab.Lab;
import java.nio.file.Path;
import java.util.List;

/** One side of the comparison: a tool that runs projects on the hosts of a lab. A project is named after its directory. */
interface ProjectRunner {
    /** Speed is not compared, and all projects share the CPUs, so this only ends a hang. */
    int UP_TIMEOUT_SECONDS = 240;

    String name();

    /** The hosts that run containers. */
    Lab lab();

    /** The parent of the projects' directories. */
    Path directory();

    ClientShell shell();

    /** The label whose value is the project of a container. */
    String projectLabel();

    /** The name that the container's service has in the compose file. */
    String service(Container container);

    CliRun up(Path project);

    CliRun stop(Path project);

    CliRun start(Path project);

    CliRun remove(Path project, boolean volumes);

    /** Runs the tool in the project's directory, with arguments in shell syntax. */
    CliRun command(Path project, String arguments);

    /** Defines the shell functions and variables with which a {@link CommandScenario} uses this tool's spellings. */
    String shellFunctions();

    /** Runs shell commands that may use the {@link #shellFunctions}. */
    default CliRun script(Path project, String commands) {
        return shell().run(project, "sh -ec '" + (shellFunctions() + commands).replace("'", "'\\''") + "'");
    }

    default String output(Path project, String commands) {
        CliRun run = script(project, commands);
        assertThat(run.code()).as("%s: %s", commands, run.all()).isZero();
        return run.out().strip();
    }

    /** Whether the tool has noticed that at most this many of the project's containers run. Compose asks the engine itself. */
    default boolean hasNoticedExits(Path project, int running) {
        return true;
    }

    /** Lists the containers that have ended too, with their errors, for the log. */
    CliRun history(Path project);

    /** Cuts the power of all hosts, and waits until they accept commands again. */
    void reboot();

    /** The labs' hosts share a file system, so each needs its own {@code /srv}. Also links the usual socket path. */
    static void prepareHosts(Lab lab, List<String> moreCommands) {
        lab.onEach(host -> host.run("""
                mkdir -p '%1$s'
                mount --bind '%1$s' /srv
                ln -s '%2$s' /run/docker.sock
                %3$s
                """.formatted(
                        host.directory().resolve("srv"),
                        host.engine().address().substring("unix://".length()),
                        String.join("\n", moreCommands))));
    }
}
