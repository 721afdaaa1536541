package io.stackctl.cli.compose;

import io.stackctl.cli.client.ClusterClient;
import io.stackctl.cli.client.connection.ClusterException;
import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.CommandException;
import io.stackctl.cluster.DeployInput;
import io.stackctl.cluster.DeployInput.Kind;
import io.stackctl.cluster.StackRevision;
import io.stackctl.compose.InputTrace;
import io.stackctl.plan.OverrideEvidence;
import io.stackctl.plan.ReportedInputs;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.StackSpec;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Tells the manager which files and variables a deploy read, with the facts about them that only the client can know. */
public final class InputReport {
    private final CommandContext context;
    private final ComposeInput files;
    private final InputTrace trace;
    private final StackSpec converted;
    private final List<String> composeFiles;
    private final InputNames names;
    private final SortedMap<String, List<DeployInput>> supplied = new TreeMap<>();
    private final SortedMap<String, List<DeployInput>> missing = new TreeMap<>();

    /** {@code converted} is the whole stack as {@code files} define it, before the CLI adapts it to the cluster. */
    InputReport(CommandContext context, ComposeInput files, StackSpec converted) throws CommandException {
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

        stack.services().forEach(spec -> add(spec.name().substring(stack.name().length() + 1)));
        // With a single file, nothing can have taken the place of another, so the history is not needed.
        Optional<StackRevision> current =
                composeFiles.size() == 1 && files.envFilePaths().isEmpty()
                        ? Optional.empty()
                        : client.stacks().stream()
                                .filter(summary -> summary.stack().name().equals(stack.name()))
                                .flatMap(summary -> summary.stack().current().stream())
                                .findFirst();
        boolean lacksRecords = current.filter(
                        revision -> !revision.inputs().keySet().containsAll(supplied.keySet()))
                .isPresent();
        return new ReportedInputs(
                supplied,
                missing,
                current.map(this::existingFiles).orElse(List.of()),
                lacksRecords
                        && files.hasFoundOverride()
                        && overrideLooksNew(PreparedDeploy.deployedServices(client, stack.name())));
    }

    /** Lists every file, even one that does not touch the service, so that an edit which does is no new input. */
    private void add(String service) {
        var settings = new LinkedHashMap<InputTrace.Use, SortedSet<String>>();
        composeFiles.forEach(name -> settings.put(file(Kind.OVERRIDE, name), new TreeSet<>()));
        files.envFilePaths().forEach(path -> settings.put(file(Kind.ENV_FILE, path), new TreeSet<>()));
        trace.of(service)
                .forEach((setting, uses) -> uses.forEach(use -> {
                    // The env file of an included project is named by a compose file, and so is not forgotten.
                    if (use.kind() != Kind.ENV_FILE || settings.containsKey(use)) {
                        settings.computeIfAbsent(use, _ -> new TreeSet<>()).add(setting);
                    }
                }));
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
                    Kind.MAIN_FILE, names.of(use.name()), composeFiles.size() == 1 ? List.of() : List.copyOf(settings));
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
