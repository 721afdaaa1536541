package io.stackctl.cli.commands.dashboard;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Translates the actions of the dashboard page to stackctl command lines. */
final class DashboardAction {
    private static final Predicate<String> NAME =
            Pattern.compile("[A-Za-z0-9][A-Za-z0-9_.-]{0,200}").asMatchPredicate();
    private static final Predicate<String> NUMBER =
            Pattern.compile("[0-9]{1,9}").asMatchPredicate();

    private DashboardAction() {}

    /** Returns empty for an unknown action or invalid arguments. */
    static Optional<List<String>> commandLine(Map<String, String> parameters) {
        var name = parameters.getOrDefault("name", "");
        var number = parameters.getOrDefault("number", "");
        if (!NAME.test(name)) {
            return Optional.empty();
        }
        return switch (parameters.getOrDefault("what", "")) {
            case "scale" ->
                NUMBER.test(number)
                        ? Optional.of(accepting(parameters, "service", "scale", "--detach", name + "=" + number))
                        : Optional.empty();
            case "restart" -> Optional.of(accepting(parameters, "restart", "--detach", name));
            case "rollback" -> Optional.of(rollback(parameters, "service", "rollback", "--detach", name));
            case "undo" -> Optional.of(rollback(parameters, "rollback", "--detach", "--lock-wait", "0", name));
            case "promote" -> Optional.of(List.of("promote", "--detach", name));
            case "abort" -> Optional.of(List.of("abort", "--detach", "--lock-wait", "0", name));
            case "resume" -> Optional.of(List.of("service", "resume", "--detach", name));
            case "restore" ->
                NUMBER.test(number)
                        ? Optional.of(
                                rollback(parameters, "rollback", "--detach", "--lock-wait", "0", "--to", number, name))
                        : Optional.empty();
            default -> Optional.empty();
        };
    }

    private static List<String> rollback(Map<String, String> parameters, String... command) {
        var line = new ArrayList<>(accepting(parameters, command));
        if (parameters.getOrDefault("secrets", "").equals("keep")) {
            line.add("--keep-secrets");
        }
        return line;
    }

    /** Appends the tokens of the hazards that the person has accepted, which are separated by commas. */
    private static List<String> accepting(Map<String, String> parameters, String... command) {
        return Stream.concat(
                        Stream.of(command),
                        Stream.of(parameters.getOrDefault("accept", "").split(",", -1))
                                .filter(token -> !token.isEmpty())
                                .map("--accept="::concat))
                .toList();
    }
}
