package io.stackctl.cli.translation;

import io.stackctl.cli.compose.FileSelection;
import io.stackctl.cli.compose.LocalProject;
import io.stackctl.cli.compose.ProjectHint;
import io.stackctl.cli.framework.CommandContext;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** What replaces the commands that only Compose has, and those to which it gives another meaning. */
final class ComposeCommands {
    private static final Map<String, Consumer<Advice>> MISSING = Map.ofEntries(
            Map.entry(
                    "pull",
                    partOfDeploy("looks up the tags, and the nodes pull the images")
                            .andThen(ComposeCommands::offerRun)),
            Map.entry("build", partOfDeploy("builds the images").andThen(ComposeCommands::offerRun)),
            Map.entry("push", partOfDeploy("can push the images").andThen(advice -> advice.addOption("--push"))),
            Map.entry("create", partOfDeploy("creates the containers")),
            Map.entry("images", ofWholeProject("services")),
            Map.entry("port", ofWholeProject("services")),
            Map.entry("volumes", ofWholeProject("volume ls")),
            Map.entry("wait", ofWholeProject("status").andThen(advice -> {
                advice.addOption("--wait");
                advice.note("It waits for the rollout. To wait until a command exits, use:", "run SERVICE");
            })),
            Map.entry("stats", advice -> advice.useCommand("top")),
            Map.entry("kill", similar("stop", "It sends the stop_signal, and kills after the stop_grace_period.")),
            Map.entry("pause", similar("stop", "It ends the processes, because containers cannot be frozen.")),
            Map.entry("unpause", advice -> advice.useCommand("start")),
            Map.entry("watch", ComposeCommands::onlyInCompose),
            Map.entry("commit", ComposeCommands::onlyInCompose),
            Map.entry("publish", ComposeCommands::onlyInCompose),
            Map.entry("bridge", ComposeCommands::onlyInCompose));

    private ComposeCommands() {}

    static boolean isMissing(String command) {
        return MISSING.containsKey(command);
    }

    /** Applies the command's meaning in Compose to advice that already has the flags. */
    static void apply(CommandContext context, String command, Advice advice) {
        switch (command) {
            case "up" -> deployProject(context, advice);
            case "config" -> readProject(advice);
            case "down" -> removeProject(advice);
            case "ps" -> selectServices(advice);
            case "rm" ->
                advice.noEquivalent(
                        "Compose's rm is unnecessary, because the cluster removes stopped containers. "
                                + "Here, rm deletes a whole stack. To stop a service, run:",
                        "stop SERVICE");
            case "export" ->
                advice.noEquivalent("Compose's export has no equivalent. To copy files, run:", "cp SERVICE:PATH .");
            default -> MISSING.getOrDefault(command, _ -> {}).accept(advice);
        }
    }

    private static void deployProject(CommandContext context, Advice advice) {
        if (!namesStack(context, advice)) {
            advice.addOption("--project");
            advice.arguments().forEach(service -> advice.addOption("--service", service));
            advice.useArguments(List.of());
        } else if (!advice.isForStack()) {
            advice.addOption("--project");
        }
        if (!advice.hasOption("--service")) {
            advice.omitOption("--no-deps");
        } else if (advice.hasOption("--prune")) {
            advice.omitOption("--prune");
            advice.note(ProjectHint.WITHOUT_PRUNE);
        }
    }

    /** Compose's arguments are services. With an option that only stackctl has, a single argument can be a stack. */
    private static boolean namesStack(CommandContext context, Advice advice) {
        if (!advice.hasOption("--project") && advice.isForStack()) {
            return true;
        }
        if (advice.arguments().size() != 1) {
            return false;
        }
        var files = FileSelection.of(advice.values("--compose-file"), advice.values("--env-file"));
        return advice.hasOption("--service")
                || (advice.hasOption("--project")
                        && !LocalProject.isOnlyService(
                                context, files, advice.arguments().getFirst()));
    }

    private static void offerRun(Advice advice) {
        advice.note(
                "To run a command with the new image before that deploy, such as a migration, use:",
                "run --build SERVICE");
    }

    private static void readProject(Advice advice) {
        if (!advice.isForStack()) {
            advice.addOption("--project");
        }
    }

    private static void removeProject(Advice advice) {
        if (!advice.arguments().isEmpty() && !advice.isForStack()) {
            advice.noEquivalent("Here, down deletes whole stacks. To stop a service, run:", "stop SERVICE");
            return;
        }
        advice.note(
                "It also deletes the stack's history and secrets. For a pause, run:",
                advice.arguments().isEmpty() ? "stop" : "stop STACK");
    }

    private static void selectServices(Advice advice) {
        if (advice.command().equals("ps") && !advice.arguments().isEmpty()) {
            advice.note("The argument is a stack. For one service, run:", "service ps SERVICE");
        }
    }

    /** The line must not take the step's place, where it would deploy before the script's migration. */
    private static Consumer<Advice> partOfDeploy(String activity) {
        return advice -> {
            advice.useHeading(
                    "Leave this step out, because a deploy " + activity + ". Where the script has 'up', write:");
            advice.useCommand("up");
            advice.useArguments(List.of());
            advice.addOption("--project");
        };
    }

    private static Consumer<Advice> ofWholeProject(String command) {
        return advice -> {
            advice.useCommand(command);
            advice.useArguments(List.of());
        };
    }

    private static Consumer<Advice> similar(String command, String difference) {
        return advice -> {
            advice.useCommand(command);
            advice.note(difference);
        };
    }

    private static void onlyInCompose(Advice advice) {
        advice.noEquivalent("Compose's " + advice.command()
                + " has no equivalent in a cluster. Keep using: docker compose " + advice.command());
    }
}
