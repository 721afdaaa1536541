package io.stackctl.cli.translation;

import io.stackctl.cli.framework.CommandHint;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/** The flags of Compose 5.5 that the command of the same name lacks, and what replaces each. */
final class ComposeFlags {
    /** What a flag does to the advice. {@code name} is as typed, and {@code value} is empty for a switch. */
    interface Replacement {
        void apply(Advice advice, String name, String value);
    }

    /** A name that ends with an equals sign takes a value. */
    private record Row(String names, Replacement replacement) {}

    record Flag(boolean takesValue, Replacement replacement) {}

    private static final Replacement UNNECESSARY = (_, _, _) -> {};
    private static final Row STOP_TIMEOUT =
            new Row("-t= --timeout=", note("Set the time that a container gets to stop with stop_grace_period."));
    private static final Row NO_COLOR = new Row("--no-color", option("--color", "never"));
    private static final Row INDEX = new Row("--index=", withValue(ComposeFlags::selectReplica));
    private static final Row WAIT = new Row("--wait", (advice, _, _) -> advice.omitOption("--detach"));
    private static final Row WAIT_TIMEOUT =
            new Row("--wait-timeout=", withValue((advice, seconds) -> advice.addOption("--timeout", seconds + "s")));

    private static final List<Row> GLOBAL = List.of(
            new Row(
                    "-f= --file=",
                    withValue((advice, file) -> advice.keepOption("--compose-file", List.of("-c", file)))),
            new Row(
                    "-p= --project-name=",
                    withValue((advice, name) -> advice.setVariable("COMPOSE_PROJECT_NAME", name))),
            new Row("--env-file= --profile= --progress=", (advice, name, value) -> advice.addOption(name, value)),
            new Row("--ansi=", renamed("--color")),
            new Row("--no-ansi", option("--color", "never")),
            new Row("--project-directory=", missing("The project's directory is that of its first compose file.")),
            new Row("--dry-run", (advice, _, _) -> preview(advice)),
            new Row("--all-resources --compatibility --parallel= --verbose", UNNECESSARY));

    private static final List<Row> UP = List.of(
            WAIT,
            WAIT_TIMEOUT,
            STOP_TIMEOUT,
            NO_COLOR,
            new Row("--remove-orphans", option("--prune")),
            new Row("--pull=", withValue(ComposeFlags::resolveImages)),
            new Row("--always-recreate-deps", option("--force-recreate")),
            new Row("--scale=", withValue(Advice::thenScale)),
            new Row("--no-build", note("A deploy builds every service that has a build section.")),
            new Row("--no-recreate", missing("To start the deployed services unchanged, run:", "start")),
            new Row("--no-start", missing("A deploy starts what it creates.")),
            new Row("-w --watch", missing("Keep using Compose for development.")),
            new Row(
                    "--abort-on-container-exit --abort-on-container-failure --exit-code-from=",
                    missing("To get the exit code of a service's command, run:", "run SERVICE")),
            new Row(
                    "--attach= --attach-dependencies --no-attach= --no-log-prefix --timestamps",
                    note("To see the output of the containers, run:", "logs --follow")),
            new Row("--menu --quiet-build --quiet-pull -y --yes", UNNECESSARY));

    private static final List<Row> CONFIG = List.of(
            new Row(
                    "--services --volumes --networks",
                    (advice, name, _) -> query(advice, "." + name.substring(2) + " // {} | keys | .[]")),
            new Row("--images", (advice, _, _) -> query(advice, ".services[].image | select(. != null)")),
            new Row("-q --quiet", (advice, _, _) -> advice.useCommand("validate")),
            new Row("--no-interpolate", option("--skip-interpolation")),
            new Row("-o= --output=", withValue((advice, file) -> advice.append("> " + CommandHint.quote(file)))),
            new Row(
                    "--environment --format= --hash= --lock-image-digests --models --no-consistency --no-env-resolution "
                            + "--no-normalize --no-path-resolution --profiles --resolve-image-digests --variables",
                    missing("To print the merged files as YAML, run:", "config --project")));

    private static final List<Row> RUN = List.of(
            new Row(
                    "--cap-add= --cap-drop= --env-from-file= -l= --label= -p= --publish= -P "
                            + "--service-ports --use-aliases -v= --volume=",
                    missing("Add a service with that setting to the compose file, and run that service.")),
            new Row("--pull=", missing("To use the image that the compose file names, add --build.")),
            new Row("-q --quiet --quiet-build --quiet-pull --remove-orphans", UNNECESSARY));

    private static final Map<String, List<Row>> BY_COMMAND = Map.ofEntries(
            Map.entry("up", UP),
            Map.entry("config", CONFIG),
            Map.entry("run", RUN),
            Map.entry(
                    "down",
                    List.of(
                            STOP_TIMEOUT,
                            new Row("--remove-orphans", UNNECESSARY),
                            new Row("--rmi=", note("To list the images that the cluster stores, run:", "image ls")))),
            Map.entry("rm", List.of(new Row("-f --force -s --stop", UNNECESSARY))),
            Map.entry(
                    "ps",
                    List.of(
                            new Row("--orphans", UNNECESSARY),
                            new Row("--services", (advice, _, _) -> listNames(advice, "services")),
                            new Row(
                                    "--status=",
                                    missing("For the current tasks, run:", "ps --filter desired-state=running")))),
            Map.entry("logs", List.of(INDEX, NO_COLOR, new Row("--no-log-prefix", option("--raw")))),
            Map.entry(
                    "exec",
                    List.of(
                            INDEX,
                            new Row(
                                    "-d --detach",
                                    missing("To run a command in the background, use:", "run --detach SERVICE")))),
            Map.entry("attach", List.of(INDEX, new Row("--sig-proxy", UNNECESSARY))),
            Map.entry(
                    "cp",
                    List.of(
                            INDEX,
                            new Row(
                                    "--all -a --archive -L --follow-link",
                                    missing("To see what a copy keeps, run: stackctl cp --help")))),
            Map.entry("restart", List.of(STOP_TIMEOUT)),
            Map.entry("stop", List.of(STOP_TIMEOUT)),
            Map.entry("start", List.of(WAIT, WAIT_TIMEOUT)),
            Map.entry("scale", List.of(new Row("--no-deps", UNNECESSARY))),
            Map.entry("events", List.of(new Row("--json", option("--format", "json")))),
            Map.entry(
                    "ls",
                    List.of(
                            new Row("-a --all", UNNECESSARY),
                            new Row("-q --quiet", (advice, _, _) -> listNames(advice, "ls")),
                            new Row("--filter=", missing("To list all stacks, run:", "ls")))),
            Map.entry("export", List.of(new Row("--index= -o= --output=", UNNECESSARY))),
            Map.entry(
                    "version",
                    List.of(
                            new Row("-f=", renamed("--format")),
                            new Row("--short", option("--format", "{{.Version}}")))));

    /** The flags of the commands that only Compose has, as far as their values could be mistaken for services. */
    private static final Row OF_MISSING_COMMANDS = new Row(
            "--build-arg= --builder= -m= --memory= --ssh= --policy= --format= --index= --protocol= -s= --signal= --scale=",
            UNNECESSARY);

    /** The commands that find the project's stack or services by its files, but have no option that names them. */
    private static final List<String> WITHOUT_FILE_OPTION = List.of(
            "attach",
            "cp",
            "down",
            "exec",
            "history",
            "logs",
            "ps",
            "restart",
            "rollback",
            "scale",
            "services",
            "start",
            "status",
            "stop",
            "top");

    private ComposeFlags() {}

    /** A flag that Compose accepts before the command. */
    static Optional<Flag> global(String name) {
        return find(GLOBAL.stream(), name);
    }

    static Optional<Flag> of(String command, String name) {
        if (List.of("-c", "--compose-file").contains(name) && WITHOUT_FILE_OPTION.contains(command)) {
            return Optional.of(new Flag(true, (advice, _, file) -> {
                advice.keepOption("--compose-file", List.of("-c", file));
                advice.markForStack();
            }));
        }
        return find(Stream.concat(BY_COMMAND.getOrDefault(command, List.of()).stream(), GLOBAL.stream()), name);
    }

    /** The advice for such a command does not depend on its own flags, so any name is accepted. */
    static Flag ofMissingCommand(String name) {
        return global(name).or(() -> find(Stream.of(OF_MISSING_COMMANDS), name)).orElse(new Flag(false, UNNECESSARY));
    }

    private static Optional<Flag> find(Stream<Row> rows, String name) {
        return rows.flatMap(row -> Stream.of(row.names().split(" "))
                        .filter(known -> known.equals(name) || known.equals(name + "="))
                        .map(known -> new Flag(known.endsWith("="), row.replacement())))
                .findFirst();
    }

    private static Replacement option(String... words) {
        return (advice, _, _) -> advice.addOption(words);
    }

    private static Replacement renamed(String name) {
        return (advice, _, value) -> advice.addOption(name, value);
    }

    private static Replacement withValue(BiConsumer<Advice, String> action) {
        return (advice, _, value) -> action.accept(advice, value);
    }

    private static Replacement note(String sentence) {
        return note(sentence, "");
    }

    private static Replacement note(String introduction, String command) {
        return (advice, _, _) -> advice.note(introduction, command);
    }

    private static Replacement missing(String remedy) {
        return missing(remedy, "");
    }

    private static Replacement missing(String remedy, String command) {
        return (advice, name, _) -> advice.noEquivalent("Compose's " + name + " has no equivalent. " + remedy, command);
    }

    private static void preview(Advice advice) {
        if (List.of("up", "deploy").contains(advice.command())) {
            advice.useCommand("diff");
        } else {
            advice.noEquivalent(
                    "Compose's --dry-run has no equivalent here. To preview a deploy, run:", "diff --project");
        }
    }

    private static void resolveImages(Advice advice, String policy) {
        advice.addOption("--resolve-image", List.of("always", "never").contains(policy) ? policy : "changed");
    }

    private static void query(Advice advice, String expression) {
        advice.append("| yq -r " + CommandHint.quote(expression));
    }

    private static void listNames(Advice advice, String command) {
        advice.useCommand(command);
        advice.addOption("--format", "{{.Name}}");
    }

    /** Turns {@code web} into {@code web.2}, and for {@code cp}, {@code web:/path} into {@code web.2:/path}. */
    private static void selectReplica(Advice advice, String index) {
        List<String> arguments = advice.arguments();
        if (advice.command().equals("cp")) {
            advice.useArguments(arguments.stream()
                    .map(path -> path.contains(":")
                            ? path.substring(0, path.indexOf(':')) + "." + index + path.substring(path.indexOf(':'))
                            : path)
                    .toList());
        } else if (!arguments.isEmpty()) {
            advice.useArguments(Stream.concat(
                            Stream.of(arguments.getFirst() + "." + index),
                            arguments.stream().skip(1))
                    .toList());
        }
    }
}
