package io.stackctl.cli.framework;

import io.stackctl.cli.client.connection.ClusterException;
import io.stackctl.plan.Hazard;
import io.stackctl.plan.HazardText;
import io.stackctl.template.TerminalText;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import picocli.CommandLine.Option;

/** {@code --accept}, and the question that takes its place when a person is present. */
public final class AcceptOption {
    /** The cluster can change while the person reads, and so can the hazards. */
    private static final int MAX_QUESTIONS = 5;

    /** A request that changes nothing if it fails with a hazard. */
    public interface Attempt<T, E extends Exception> {
        T run(List<String> accepted) throws E, CommandException, ClusterException, InterruptedException;
    }

    @Option(
            names = "--accept",
            paramLabel = "TOKEN",
            description = "Accept the hazard that a refusal names with this token; can be repeated")
    private List<String> tokens = new ArrayList<>();

    public List<String> given() {
        return List.copyOf(tokens);
    }

    /** Runs the attempt, and runs it again if a person accepts its hazards. Otherwise a hazard exits with code 8. */
    public <T, E extends Exception> T submit(CommandContext context, Attempt<T, E> attempt)
            throws E, CommandException, ClusterException, InterruptedException {
        return submit(context, "nothing was changed", attempt);
    }

    /** Like {@link #submit(CommandContext, Attempt)}. {@code effect} says what a refusal leaves as it is. */
    public <T, E extends Exception> T submit(CommandContext context, String effect, Attempt<T, E> attempt)
            throws E, CommandException, ClusterException, InterruptedException {
        return submit(context, effect, tokens, hazards -> "add: " + HazardText.options(hazards), attempt);
    }

    /** For a command that deploys a compose file, but has no such option. */
    public static <T, E extends Exception> T submitFile(CommandContext context, String effect, Attempt<T, E> attempt)
            throws E, CommandException, ClusterException, InterruptedException {
        return submit(
                context, effect, List.of(), hazards -> "add to the compose file: " + HazardText.key(hazards), attempt);
    }

    private static <T, E extends Exception> T submit(
            CommandContext context,
            String effect,
            List<String> tokens,
            Function<List<Hazard>, String> howToAccept,
            Attempt<T, E> attempt)
            throws E, CommandException, ClusterException, InterruptedException {
        var accepted = new ArrayList<>(tokens);
        for (int questions = 0; ; questions++) {
            try {
                return attempt.run(List.copyOf(accepted));
            } catch (ClusterException refused) {
                List<Hazard> hazards = refused.hazards();
                if (hazards.isEmpty()) {
                    throw refused;
                }
                String cluster = "cluster " + context.clusterName();
                String heading = "refused on " + cluster + "; " + effect + "\n";
                String advice = "  If this is intended, " + howToAccept.apply(hazards);
                if (!context.isPersonPresent() || questions == MAX_QUESTIONS) {
                    throw new CommandException(heading + text(HazardText.lines(hazards)) + "\n" + advice, hazards);
                }
                String question = "This change would do harm on " + cluster + ":\n" + text(HazardText.lines(hazards));
                if (!Confirmation.agrees(context, question)) {
                    throw new CommandException(ExitCode.HAZARD, heading + advice);
                }
                accepted.addAll(HazardText.tokens(hazards));
            }
        }
    }

    /** The failure of a request whose hazards offer a choice that a yes or no cannot make. Their remedies are the commands. */
    public static CommandException refusal(CommandContext context, List<Hazard> hazards) throws CommandException {
        boolean hasCommands =
                hazards.stream().anyMatch(hazard -> !hazard.remedies().isEmpty());
        String others = otherOptions(context.typedCommand());
        List<Hazard> complete = hazards.stream()
                .map(hazard -> new Hazard(
                        hazard.kind(),
                        hazard.subject(),
                        hazard.harm(),
                        hazard.remedies().stream()
                                .map(command -> context.onSameCluster(command + others))
                                .toList()))
                .toList();
        List<String> lines = hasCommands ? HazardText.lines(complete) : HazardText.withOptions(complete);
        return new CommandException(
                "refused on " + context.describeCluster() + "; nothing was changed\n" + text(lines), hazards);
    }

    /** A remedy has its own target and choice. The user's other options, such as earlier tokens, still apply. */
    private static String otherOptions(CommandHint typed) {
        // The remedy for `service update --rollback` is another command, which lacks some of its options.
        CommandHint others = typed.has("--rollback")
                ? typed.keeping("--accept", "--detach", "--timeout")
                : typed.without("--to", "--allow-pending", "--keep-secrets", "--host", "--context", "--certificate");
        return others.optionsText();
    }

    /** The lines can hold paths and names from another user's deploy. */
    private static String text(List<String> lines) {
        return lines.stream().map(TerminalText::singleLine).collect(Collectors.joining("\n"));
    }
}
