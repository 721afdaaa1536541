package io.stackctl.cli.commands.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cli.CommandRun;
import io.stackctl.problem.Problem;
import io.stackctl.problem.ProblemKind;
import io.stackctl.problem.Remedy;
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

    @Test
    void aLostAddressComesBeforeTheFailuresThatItCauses() {
        var lostAddress = new Problem(
                ProblemKind.NODE_CONDITION,
                "id/routes",
                Problem.Severity.WARNING,
                "b",
                "",
                "routes: the host no longer has its address",
                Remedy.of("restore the address"));
        var findings = List.of(
                Finding.fail("way a to b", "no response", "start the daemon on b, or open its port to a")
                        .withUnreachable("a", "b"),
                Finding.fail("reach c", "no response", "open its port").withUnreachable("c"),
                ProblemFindings.of(lostAddress));
        assertThat(String.join("\n", FindingSummary.lines(findings, 240))).isEqualTo("""
                WARN  node b: routes: the host no longer has its address
                      Fix: restore the address

                FAIL  connection from a to b: no response
                      Fix: first correct node b above, which is the likely cause; if this remains, start the daemon
                           on b, or open its port to a

                FAIL  reach c: no response
                      Fix: open its port

                2 failed, 1 warning, 0 passed. Show every check with: stackctl doctor -o table""");
    }
}
