package io.stackctl.cli.commands.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cli.CommandRun;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class FindingSummaryTest {
    @Test
    void failuresComeFirstAndPassedChecksAreOnlyNamed() {
        var findings = List.of(
                Finding.ok("daemon", "version 1"),
                Finding.warn("managers", "2 managers tolerate no failure", "promote a third node"),
                Finding.ok("disk", "20 GiB free"),
                Finding.fail(
                        "engine",
                        "cannot connect to unix:///var/run/docker.sock",
                        "start Docker Engine, or specify its socket with stackd --docker-host"));
        assertThat(String.join("\n", FindingSummary.lines(findings, 50))).isEqualTo("""
                FAIL  engine: cannot connect to
                      unix:///var/run/docker.sock
                      Fix: start Docker Engine, or specify its
                           socket with stackd --docker-host

                WARN  managers: 2 managers tolerate no failure
                      Fix: promote a third node

                OK    daemon, disk

                1 failed, 1 warning, 2 passed. Show every check
                with: stackctl doctor -o table""");
    }

    @Test
    void aTerminalGetsTheSummaryUnlessAFormatIsChosen() {
        var summary = CommandRun.onTerminal(60, Optional.empty(), "doctor");
        assertThat(summary.code()).isEqualTo(1);
        assertThat(summary.out()).startsWith("FAIL  daemon: no daemon at");
        assertThat(summary.out().lines()).allMatch(line -> line.length() <= 60);
        assertThat(CommandRun.onTerminal(60, Optional.empty(), "doctor", "-o", "table")
                        .out())
                .startsWith("LEVEL ");
    }
}
