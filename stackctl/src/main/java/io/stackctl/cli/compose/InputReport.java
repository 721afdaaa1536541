package io.stackctl.cli.compose;

import io.stackctl.cli.binds.GitClone;
import io.stackctl.cli.client.ClusterClient;
import io.stackctl.cli.client.connection.ClusterException;
import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.CommandException;
import io.stackctl.cluster.DeployInput;
import io.stackctl.cluster.DeployInput.Kind;
import io.stackctl.cluster.DeployRecord;
import io.stackctl.cluster.Stack;
import io.stackctl.cluster.StackRevision;
import io.stackctl.compose.Environment;
import io.stackctl.compose.InputTrace;
import io.stackctl.plan.OverrideEvidence;
import io.stackctl.plan.ReportedInputs;
import io.stackctl.spec.PortSpec;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.StackSpec;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Tells the manager which files and variables a deploy read, with the facts about them that only the client can know. */
public final class InputReport {
    private final CommandContext context;
    private final ComposeInput files;
    private final InputTrace trace;
    private final StackSpec converted;
    private final List<String> composeFiles;
    private final InputNames names;
    private final Optional<DeployRecord.Source> recalled;
    private final Map<String, GitClone.Tracking> tracking = new TreeMap<>();
    private final SortedMap<String, List<DeployInput>> supplied = new TreeMap<>();
    private final SortedMap<String, List<DeployInput>> missing = new TreeMap<>();
    private final SortedMap<String, Set<InputTrace.Fallback>> fallbacks = new TreeMap<>();

    /** {@code converted} is the whole stack as {@code files} define it, before the CLI adapts it to the cluster. {@code recalled} is present if all files are the remembered ones. */
    InputReport(CommandContext context, ComposeInput files, StackSpec converted, Optional<DeployRecord.Source> recalled)
            throws CommandException {
        this.recalled = recalled;
        this.context = context;
        this.files = files;
        this.trace = files.trace();
        this.converted = converted;
        this.composeFiles = files.fileNames().stream()
                .flatMap(name -> Arrays.stream(name.split(",", -1)))
                .toList();
        this.names = new InputNames(composeFiles.getFirst(), context.environment());
    }

    /** Returns the report for the services of {@code stack}. */
    ReportedInputs complete(ClusterClient client, StackSpec stack) throws ClusterException, InterruptedException {

        files.envFilePaths().stream()
                .filter(path -> !names.of(path).isEmpty())
                .forEach(path -> tracking.computeIfAbsent(path, _ -> GitClone.tracking(Path.of(path))));
        stack.services().forEach(spec -> add(spec.name().substring(stack.name().length() + 1)));
        Optional<StackRevision> current = client.stack(stack.name()).flatMap(Stack::current);
        boolean lacksRecords = current.filter(
                        revision -> !revision.inputs().keySet().containsAll(supplied.keySet()))
                .isPresent();
        return new ReportedInputs(
                supplied,
                missing,
                current.map(this::existingFiles).orElse(List.of()),
                lacksRecords
                        && files.hasFoundOverride()
                        && overrideLooksNew(PreparedDeploy.deployedServices(client, stack.name())),
                tracking.keySet().stream()
                        .filter(path -> tracking.get(path) != GitClone.Tracking.UNTRACKED)
                        .map(names::of)
                        .toList(),
                absentVariables(),
                current.isEmpty() ? overridePorts(stack) : List.of(),
                Optional.of(source()));
    }

    /** What a first deploy has read, and which ports it opens to the network. Both can surprise if files were found and not named. */
    String describeFirstDeploy(StackSpec stack) {
        String read = Stream.concat(composeFiles.stream(), files.envFilePaths().stream())
                .map(path -> names.remembered(path).orElse(path.equals("-") ? "standard input" : path))
                .collect(Collectors.joining(", "));
        List<String> ports = openPorts(stack);
        return "New stack " + stack.name() + " reads " + read
                + (ports.isEmpty() ? "" : "; it opens " + String.join(", ", ports) + " to the network");
    }

    private static List<String> openPorts(StackSpec stack) {
        return stack.services().stream()
                .flatMap(service -> service.ports().stream()
                        .filter(port -> port.hostAddress()
                                .filter(address -> !List.of("0.0.0.0", "::").contains(address))
                                .isEmpty())
                        .map(port ->
                                port.published().map(number -> "port " + number).orElse("a free port")
                                        + (port.protocol() == PortSpec.Protocol.TCP
                                                ? ""
                                                : "/" + port.protocol().name().toLowerCase(Locale.ROOT))
                                        + " of "
                                        + service.name().substring(stack.name().length() + 1)))
                .distinct()
                .toList();
    }

    /** If the first file is invalid without its override, that is no mere development setting. */
    private List<String> overridePorts(StackSpec stack) {
        List<String> ports = files.hasFoundOverride() ? openPorts(stack) : List.of();
        return ports.isEmpty()
                ? ports
                : files.convertMainFile(stack.name())
                        .map(InputReport::openPorts)
                        .map(own -> ports.stream()
                                .filter(port -> !own.contains(port))
                                .toList())
                        .orElse(List.of());
    }

    /** A recalled env file stays remembered even if it is missing here, because it exists where the stack is usually deployed from. */
    private DeployRecord.Source source() {
        boolean lasts = names.remembered(composeFiles.getFirst()).isPresent() && !names.isInGeneratedDirectory();
        List<String> envFiles = files.namesEnvFiles() ? remembered(files.envFilePaths()) : List.of();
        return new DeployRecord.Source(
                files.isProject(),
                recalled.map(DeployRecord.Source::composeFiles).orElse(lasts ? remembered(composeFiles) : List.of()),
                recalled.map(DeployRecord.Source::envFiles).orElse(envFiles),
                names.directoryInRepository().filter(_ -> lasts),
                names.projectName().equals(converted.name()),
                List.of(),
                List.of());
    }

    private List<String> remembered(List<String> paths) {
        return paths.stream().flatMap(path -> names.remembered(path).stream()).toList();
    }

    private ReportedInputs.AbsentVariables absentVariables() {
        return new ReportedInputs.AbsentVariables(
                absent((_, kinds) -> kinds.equals(Set.of(InputTrace.Fallback.DEFAULT))),
                absent((name, kinds) -> kinds.contains(InputTrace.Fallback.NONE)
                        && files.variable(name).isEmpty()),
                absent((name, _) -> files.variable(name)
                        .filter(variable -> variable.file().isEmpty())
                        .isPresent()));
    }

    private List<String> absent(BiPredicate<String, Set<InputTrace.Fallback>> wanted) {
        return fallbacks.entrySet().stream()
                .filter(entry -> wanted.test(entry.getKey(), entry.getValue()))
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Lists every file, even one that does not touch the service, so that an edit which does is no new input. */
    private void add(String service) {
        var settings = new LinkedHashMap<InputTrace.Use, SortedSet<String>>();
        composeFiles.forEach(name -> settings.put(file(Kind.OVERRIDE, name), new TreeSet<>()));
        files.envFilePaths()
                .forEach(path -> settings.put(
                        file(Kind.ENV_FILE, path),
                        new TreeSet<>(
                                tracking.get(path) == GitClone.Tracking.AS_TRACKED
                                        ? List.of()
                                        : List.of(DeployInput.UNCOMMITTED))));
        trace.of(service).forEach((setting, uses) -> {
            for (InputTrace.Use found : uses) {
                var use = new InputTrace.Use(found.kind(), found.name(), found.supplied());
                // The env file of an included project is named by a compose file, and so is not forgotten.
                if (use.kind() != Kind.ENV_FILE || settings.containsKey(use)) {
                    settings.computeIfAbsent(use, _ -> new TreeSet<>()).add(setting);
                }
                if (use.kind() == Kind.VARIABLE && use.supplied()) {
                    files.variable(use.name())
                            .flatMap(Environment.Variable::file)
                            .map(path -> file(Kind.ENV_FILE, path))
                            .filter(uses::contains)
                            .map(settings::get)
                            .ifPresent(determined -> determined.add(DeployInput.settingOf(use.name())));
                } else if (use.kind() == Kind.VARIABLE) {
                    fallbacks
                            .computeIfAbsent(use.name(), _ -> EnumSet.noneOf(InputTrace.Fallback.class))
                            .add(found.fallback());
                }
            }
        });
        var present = new ArrayList<DeployInput>();
        var absent = new ArrayList<DeployInput>();
        settings.forEach((use, determined) -> (use.supplied() ? present : absent).add(input(use, determined)));
        supplied.put(service, present);
        missing.put(service, absent);
    }

    private InputTrace.Use file(Kind kind, String name) {
        return new InputTrace.Use(
                kind, InputTrace.pathOf(name, Path.of("").toAbsolutePath().toString()), true);
    }

    private DeployInput input(InputTrace.Use use, SortedSet<String> settings) {
        Kind kind = use.kind();
        if (use.equals(file(Kind.OVERRIDE, composeFiles.getFirst()))) {
            return new DeployInput(
                    Kind.MAIN_FILE,
                    names.ofMainFile(use.name()),
                    composeFiles.size() == 1 ? List.of() : List.copyOf(settings));
        }
        if (kind == Kind.OVERRIDE && files.hasFoundOverride()) {
            kind = Kind.FOUND_OVERRIDE;
        }
        return new DeployInput(kind, kind.isVariable() ? use.name() : names.of(use.name()), List.copyOf(settings));
    }

    private List<String> existingFiles(StackRevision revision) {
        return inputs(revision.inputs())
                .filter(input -> !input.kind().isVariable())
                .map(DeployInput::name)
                .distinct()
                .filter(names::exists)
                .toList();
    }

    private boolean overrideLooksNew(List<ServiceSpec> live) {
        // Files that are invalid without the override were never deployed without it.
        OverrideEvidence evidence = files.convertMainFile(converted.name())
                .map(plain -> OverrideEvidence.of(live, converted.services(), plain.services()))
                .orElse(OverrideEvidence.DEPLOYED_WITH);
        return switch (evidence) {
            case DEPLOYED_WITH -> false;
            case DEPLOYED_WITHOUT -> true;
            // Only the CI templates ever left the file out. A variable explains why its own value is not live.
            case NONE ->
                context.isPipeline() && supplied.values().stream().noneMatch(InputReport::overrideUsesVariable);
        };
    }

    private static boolean overrideUsesVariable(List<DeployInput> inputs) {
        return !Collections.disjoint(settings(inputs, Kind.FOUND_OVERRIDE), settings(inputs, Kind.VARIABLE));
    }

    private static List<String> settings(List<DeployInput> inputs, Kind kind) {
        return inputs.stream()
                .filter(input -> input.kind() == kind)
                .flatMap(input -> input.settings().stream())
                .toList();
    }

    private static Stream<DeployInput> inputs(Map<String, List<DeployInput>> byService) {
        return byService.values().stream().flatMap(List::stream);
    }
}
