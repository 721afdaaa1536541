package io.stackctl.cli;

import io.stackctl.cli.client.ClusterClient;
import io.stackctl.cli.client.ConditionalChange;
import io.stackctl.cli.client.call.ClusterTarget;
import io.stackctl.cli.client.connection.ClusterException;
import io.stackctl.cli.client.connection.HostAddress;
import io.stackctl.cli.commands.dashboard.DashboardServer.CommandRunner;
import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.GlobalOptions;
import io.stackctl.cli.framework.Terminal;
import io.stackctl.plan.Hazard;
import io.stackctl.release.SeenVersion;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;

/** Runs the commands of the dashboard's actions, with the same connection options as the dashboard. */
record DashboardCommandRunner(CommandContext context) implements CommandRunner {
    @Override
    public Result run(List<String> line, List<SeenVersion> seen) {
        var output = new ByteArrayOutputStream();
        var notices = new ByteArrayOutputStream();
        var terminal = new Terminal(
                new PrintStream(output, true, StandardCharsets.UTF_8),
                new PrintStream(notices, true, StandardCharsets.UTF_8),
                InputStream.nullInputStream(),
                false,
                false);
        var options = new GlobalOptions();
        options.host = context.globals().host;
        options.context = context.globals().context;
        options.certificate = context.globals().certificate;
        var condition = new ConditionalChange(seen);
        var connector = new ConditionalConnector(context.connector(), condition);
        // A person presses the button, whatever has started the dashboard.
        var environment = new TreeMap<>(context.environment());
        environment.remove(CommandContext.PIPELINE_VARIABLE);
        var childContext = new CommandContext(terminal, environment, context.clock(), connector, options);
        childContext.reserveStderr();
        var hazards = new ArrayList<Hazard>();
        int code = Stackctl.run(childContext, hazards, line.toArray(String[]::new));
        String stderr = notices.toString(StandardCharsets.UTF_8);
        // Of the detached commands, only the rollback of a stack prints progress.
        String warnings = condition
                .rollbackWarnings()
                .map(lines -> String.join("\n", lines))
                .orElse(stderr);
        return new Result(code, output.toString(StandardCharsets.UTF_8), stderr, warnings, hazards, condition.effect());
    }

    private record ConditionalConnector(CommandContext.Connector connector, ConditionalChange condition)
            implements CommandContext.Connector {
        @Override
        public ClusterClient connect(HostAddress host) throws ClusterException, InterruptedException {
            return connector.connect(host).withCondition(condition);
        }

        @Override
        public ClusterClient connectTo(ClusterTarget target) throws ClusterException, InterruptedException {
            return connector.connectTo(target).withCondition(condition);
        }
    }
}
