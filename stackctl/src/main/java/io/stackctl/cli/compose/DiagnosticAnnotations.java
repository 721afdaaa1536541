package io.stackctl.cli.compose;

import io.stackctl.cli.ci.SourceLocation;
import io.stackctl.cli.ci.WorkflowCommands;
import io.stackctl.cli.framework.CommandContext;
import io.stackctl.diagnostic.Diagnostic;
import io.stackctl.diagnostic.Diagnostics;
import io.stackctl.yaml.Span;

/** Reports compose diagnostics as annotations when running under a CI runner. */
final class DiagnosticAnnotations {
    private DiagnosticAnnotations() {}

    static void report(CommandContext context, Diagnostics diagnostics) {
        context.ciWorkflowCommands()
                .ifPresent(commands -> diagnostics.all().forEach(diagnostic -> report(commands, diagnostic)));
    }

    private static void report(WorkflowCommands commands, Diagnostic diagnostic) {
        commands.annotate(
                diagnostic.isError() ? "error" : "warning",
                diagnostic.span().map(DiagnosticAnnotations::location),
                diagnostic.code().toString(),
                diagnostic.message()
                        + diagnostic.label().map(label -> ": " + label).orElse(""));
    }

    static SourceLocation location(Span span) {
        return new SourceLocation(span.source().name(), span.line(), span.column());
    }
}
