package io.stackctl.cli.commands.service;

import io.stackctl.cli.client.ClusterClient;
import io.stackctl.cli.client.Requests;
import io.stackctl.cli.client.Responses.ServiceChangeResult;
import io.stackctl.cli.compose.LocalProject;
import io.stackctl.cli.compose.StackInput;
import io.stackctl.cli.framework.AcceptOption;
import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.CommandException;
import io.stackctl.cli.wait.AwaitedService;
import io.stackctl.cli.wait.WaitOptions;
import io.stackctl.plan.Consent;
import io.stackctl.spec.Mode;
import io.stackctl.spec.ServiceSpec;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code stackctl scale} and {@code stackctl service scale}. */
@Command(
        description = "Scale one or multiple replicated services",
        footerHeading = "%nExamples:%n",
        footer = {"  stackctl service scale helloworld=5", "  stackctl scale web=3 worker=10"})
public final class ScaleServicesCommand implements Callable<Integer> {
    private final CommandContext context;

    @Parameters(
            arity = "1..*",
            paramLabel = "SERVICE=REPLICAS",
            description = "Services and their desired replica counts")
    private List<String> targets = new ArrayList<>();

    @Mixin
    private final WaitOptions wait = new WaitOptions();

    @Mixin
    private final AcceptOption accept = new AcceptOption();

    public ScaleServicesCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws Exception {
        var replicaCounts = parseTargets();
        var scaled = new ArrayList<ServiceChangeResult>();
        try (var client = context.connect()) {
            for (var target : replicaCounts.entrySet()) {
                scaled.add(scale(
                        client,
                        LocalProject.service(context, client, target.getKey()),
                        target.getValue(),
                        scaled.isEmpty()));
                context.printLine(target.getKey() + " scaled to " + target.getValue());
            }
            return new ServiceWait(context, client, wait)
                    .runAll(AwaitedService.SCALING, scaled)
                    .number();
        }
    }

    private SequencedMap<String, Integer> parseTargets() throws CommandException {
        var replicaCounts = new LinkedHashMap<String, Integer>();
        for (var target : targets) {
            int equals = target.indexOf('=');
            if (equals < 1) {
                throw CommandException.error(
                        "invalid scale specifier '" + target + "'. Use the format '<SERVICE>=<REPLICAS>'");
            }
            var number = target.substring(equals + 1);
            if (!number.matches("\\d{1,9}")) {
                String remedy =
                        number.matches("\\d+") ? "must be at most 999999999" : "expected a whole number, 0 or more";
                throw CommandException.error(
                        target.substring(0, equals) + ": invalid replicas value " + number + ": " + remedy);
            }
            replicaCounts.put(target.substring(0, equals), Integer.valueOf(number));
        }
        return replicaCounts;
    }

    private ServiceChangeResult scale(ClusterClient client, String name, int replicas, boolean first) throws Exception {
        var live = ServiceNames.find(client, name);
        if (replicas > 0) {
            RunTemplate.requireRealService(context, live);
        }
        var request = new Requests.Service(
                scaled(live.spec(), replicas),
                false,
                false,
                new TreeMap<>(),
                live.service().stopped());
        return accept.submit(
                context,
                first ? "nothing was changed" : "service " + name + " was not changed",
                tokens -> client.updateService(
                        live.service(), request.withConsent(new Consent(tokens, StackInput.author(context)))));
    }

    private static ServiceSpec scaled(ServiceSpec spec, int replicas) throws CommandException {
        return spec.withMode(
                switch (spec.mode()) {
                    case Mode.Replicated _ -> new Mode.Replicated(replicas);
                    case Mode.ReplicatedJob(int concurrent, int completions) ->
                        new Mode.ReplicatedJob(concurrent == completions ? replicas : concurrent, replicas);
                    case Mode.Global _, Mode.GlobalJob _ ->
                        throw CommandException.error(
                                spec.name() + ": scale can only be used with replicated or replicated-job mode");
                });
    }
}
