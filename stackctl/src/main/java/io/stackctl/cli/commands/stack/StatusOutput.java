package io.stackctl.cli.commands.stack;

import io.stackctl.cli.listing.RowBuilder;
import io.stackctl.cli.output.Layout;
import io.stackctl.problem.Problem;
import io.stackctl.report.Replicas;
import io.stackctl.report.ServiceHealth;
import io.stackctl.report.ServiceState;
import io.stackctl.rollout.ServiceVerdict;
import io.stackctl.template.Value;
import java.util.List;

/** Formats a {@link StackReport} as a row. */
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

    private static List<Value.Struct> serviceRows(StackReport report) {
        return report.status().services().stream()
                .map(service -> serviceRow(report, service))
                .toList();
    }

    private static Value.Struct serviceRow(StackReport report, ServiceState service) {
        Replicas replicas = Replicas.of(service, report.status().nodes());

        return new RowBuilder()
                .put("Name", service.name())
                .put("PreDeploy", Value.of(service.service().preDeploy()))
                .put("Running", Value.of(replicas.running()))
                .put("Desired", Value.of(replicas.desired()))
                .put("Replicas", replicas(report, service))
                .put("Verdict", label(report.verdict(service)))
                .put("Detail", detail(report, service))
                .row();
    }

    static String replicas(StackReport report, ServiceState service) {
        Replicas replicas = Replicas.of(service, report.status().nodes());
        return service.spec().mode().job() ? replicas.completedRatio() + " completed" : replicas.ratio();
    }

    static String detail(StackReport report, ServiceState service) {
        return detail(report, service, report.health(service).reason());
    }

    static String detail(StackReport report, ServiceState service, String reason) {
        ServiceHealth health = report.health(service);
        String updated = health.state() == ServiceHealth.State.UPDATING
                ? " (" + Replicas.of(service, report.status().nodes()).updated() + " updated)"
                : "";
        return health.state().text() + updated + (reason.isEmpty() ? "" : ": " + reason);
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

    static String label(ServiceVerdict verdict) {
        return switch (verdict) {
            case ServiceVerdict.Idle _ -> "idle";
            case ServiceVerdict.Up _ -> "up";
            case ServiceVerdict.Starting _ -> "starting";
            case ServiceVerdict.Blocked _ -> "blocked";
            case ServiceVerdict.CrashLooping _ -> "crash-looping";
        };
    }
}
