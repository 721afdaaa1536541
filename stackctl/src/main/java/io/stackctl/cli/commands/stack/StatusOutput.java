package io.stackctl.cli.commands.stack;

import io.stackctl.cli.client.state.Replicas;
import io.stackctl.cli.client.state.ServiceState;
import io.stackctl.cli.listing.Cells;
import io.stackctl.cli.listing.RevisionRows;
import io.stackctl.cli.listing.RowBuilder;
import io.stackctl.cli.output.Layout;
import io.stackctl.cli.output.Listing;
import io.stackctl.cli.output.Output;
import io.stackctl.cli.progress.HeldUpdates;
import io.stackctl.cli.progress.ServiceHealth;
import io.stackctl.cli.wait.AwaitedStack;
import io.stackctl.cluster.StackRevision;
import io.stackctl.cluster.reason.RevisionOrigin;
import io.stackctl.problem.Problem;
import io.stackctl.rollout.ServiceVerdict;
import io.stackctl.template.TerminalText;
import io.stackctl.template.Value;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Formats a {@link StackReport} as a row, or as a screen for people. */
final class StatusOutput {
    static final Layout STACKS = Layout.of(
            "{{.Name}}\t{{.Revision}}\t{{.State}}\t{{.Ready}}\t{{.ProblemKinds}}",
            "{{.Name}}",
            "name: {{.Name}}\nrevision: {{.Revision}}\nstate: {{.State}}",
            "Name",
            "NAME",
            "Revision",
            "REVISION",
            "State",
            "STATE",
            "Ready",
            "SERVICES",
            "ProblemKinds",
            "PROBLEMS");

    private static final Layout SERVICES = Layout.of(
            "{{.Name}}\t{{.Replicas}}\t{{.Verdict}}\t{{.Detail}}",
            "",
            "",
            "Name",
            "SERVICE",
            "Replicas",
            "REPLICAS",
            "Verdict",
            "VERDICT",
            "Detail",
            "DETAIL");

    private StatusOutput() {}

    static Value.Struct row(StackReport report) {
        long ready = report.services().stream()
                .map(report::verdict)
                .filter(ServiceVerdict::isUpOrIdle)
                .count();
        List<String> kinds = report.problems().stream()
                .map(problem -> problem.kind().label())
                .distinct()
                .toList();
        StackReport.State state = report.state();
        return new RowBuilder()
                .put("Name", report.status().name())
                .put("Revision", Value.of(report.status().stackRevision()))
                .put("State", state.label())
                .put("ExitCode", Value.of(state.code().number()))
                .put("Ready", ready + "/" + report.services().size())
                .put("ProblemKinds", String.join(", ", kinds))
                .put("Services", new Value.Items(List.copyOf(serviceRows(report))))
                .put(
                        "Problems",
                        new Value.Items(report.problems().stream()
                                .map(StatusOutput::problemRow)
                                .toList()))
                .row();
    }

    static String screen(StackReport report) {
        var text = new StringBuilder(
                line(report.status().name() + ": " + report.state().label().replace('-', ' ')));
        report.deploy()
                .stack()
                .current()
                .ifPresent(revision ->
                        text.append(line(describe(revision, report.status().at()))));
        text.append('\n')
                .append(new Listing(SERVICES, new Output.Table(Optional.empty()), false).print(serviceRows(report)));
        for (Problem problem : report.problems()) {
            String message = problem.message().isEmpty() ? "" : ": " + problem.message();
            text.append('\n').append(line(problem.kind().label() + " " + problem.subject() + message));
            if (!problem.remedy().text().isEmpty()) {
                text.append(line("  fix: " + problem.remedy().text()));
            }
        }
        nextSteps(report).forEach(step -> text.append('\n').append(line(step)));
        return text.toString();
    }

    private static List<String> nextSteps(StackReport report) {
        String stack = report.status().name();
        return switch (report.state()) {
            case CONVERGING -> List.of("Follow it with: " + new AwaitedStack(stack).followCommand());
            case STOPPED -> List.of("Start it with: stackctl start " + stack);
            case FAILED, DEGRADED -> List.of("Show the tasks with: stackctl ps --no-trunc " + stack);
            case CANARY, PAUSED, ROLLED_BACK -> HeldUpdates.notes(report.services());
            case QUARANTINED, CONVERGED -> List.of();
        };
    }

    private static String describe(StackRevision revision, Instant now) {
        String header = "revision " + revision.number()
                + revision.restores()
                        .map(number -> " (restores " + number + ")")
                        .orElse("")
                + ", " + Cells.lowercaseAgo(revision.at(), now);
        if (revision.origin() instanceof RevisionOrigin.AutomaticRollback) {
            // Its message is listed as a problem.
            return header;
        }
        String author = RevisionRows.authorAndCaller(revision);
        return header
                + (author.isEmpty() ? "" : " by " + author)
                + (revision.message().isEmpty() ? "" : ": " + revision.message());
    }

    private static List<Value.Struct> serviceRows(StackReport report) {
        return report.status().services().stream()
                .map(service -> serviceRow(report, service))
                .toList();
    }

    private static Value.Struct serviceRow(StackReport report, ServiceState service) {
        Replicas replicas = Replicas.of(service, report.status().nodes());
        ServiceHealth health = report.health(service);
        String updated = health.state() == ServiceHealth.State.UPDATING ? " (" + replicas.updated() + " updated)" : "";
        return new RowBuilder()
                .put("Name", service.name())
                .put("PreDeploy", Value.of(service.service().preDeploy()))
                .put("Running", Value.of(replicas.running()))
                .put("Desired", Value.of(replicas.desired()))
                .put(
                        "Replicas",
                        service.spec().mode().job() ? replicas.completedRatio() + " completed" : replicas.ratio())
                .put("Verdict", label(report.verdict(service)))
                .put(
                        "Detail",
                        health.state().text() + updated + (health.reason().isEmpty() ? "" : ": " + health.reason()))
                .row();
    }

    private static Value problemRow(Problem problem) {
        return new RowBuilder()
                .put("Kind", problem.kind().label())
                .put("Severity", problem.severity().label())
                .put("Subject", problem.subject())
                .put("Message", problem.message())
                .put("Remedy", problem.remedy().text())
                .row();
    }

    private static String label(ServiceVerdict verdict) {
        return switch (verdict) {
            case ServiceVerdict.Idle _ -> "idle";
            case ServiceVerdict.Up _ -> "up";
            case ServiceVerdict.Starting _ -> "starting";
            case ServiceVerdict.Blocked _ -> "blocked";
            case ServiceVerdict.CrashLooping _ -> "crash-looping";
        };
    }

    private static String line(String text) {
        return TerminalText.singleLine(text) + "\n";
    }
}
