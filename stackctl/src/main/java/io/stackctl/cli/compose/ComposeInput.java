package io.stackctl.cli.compose;

import io.stackctl.cli.binds.DeployedBinds;
import io.stackctl.cli.binds.ProjectBinds;
import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.CommandException;
import io.stackctl.compose.ComposeDialect;
import io.stackctl.compose.ComposeLoader;
import io.stackctl.compose.Environment;
import io.stackctl.compose.EnvironmentFiles;
import io.stackctl.compose.InputTrace;
import io.stackctl.compose.ProjectFiles;
import io.stackctl.compose.ReplacedDotEnv;
import io.stackctl.compose.model.ComposeFile;
import io.stackctl.compose.model.Located;
import io.stackctl.convert.StackConverter;
import io.stackctl.diagnostic.Code;
import io.stackctl.diagnostic.Diagnostic;
import io.stackctl.diagnostic.DiagnosticPrinter;
import io.stackctl.diagnostic.Diagnostics;
import io.stackctl.diagnostic.Palette;
import io.stackctl.spec.StackSpec;
import io.stackctl.yaml.Yaml;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** Loads compose files and reports every error with its location. */
final class ComposeInput {
    private static final String PROFILES_VARIABLE = "COMPOSE_PROFILES";
    private static final String PROJECT_NAME_VARIABLE = "COMPOSE_PROJECT_NAME";

    /**
     * The placeholder when no stack name is given. It is as short as possible, so that validation rejects only object
     * names that would be invalid in every stack.
     */
    private static final String PLACEHOLDER_STACK = "s";

    private final CommandContext context;
    private final List<String> fileNames;
    private Environment environment;

    /** The same as {@code environment}, but before stackctl sets COMPOSE_PROJECT_NAME. */
    private final Environment baseEnvironment;

    private final Diagnostics environmentDiagnostics;
    private final List<String> envFilePaths;
    private final boolean namesEnvFiles;
    private final boolean foundOverride;
    private final LocalFiles files;
    private final ComposeDialect dialect;
    private final List<Diagnostic> notes = new ArrayList<>();
    private final List<String> bindNotes = new ArrayList<>();
    private Optional<InputTrace> trace = Optional.empty();

    ComposeInput(CommandContext context, ComposeFileOption option, ComposeDialect dialect) {
        this(context, option, dialect, Optional.empty());
    }

    /** {@code stack} is the name of the project, for interpolation. */
    ComposeInput(CommandContext context, ComposeFileOption option, ComposeDialect dialect, Optional<String> stack) {

        this.dialect = dialect;
        this.context = context;
        this.files = option.contents(context);
        var shell = withProfiles(context, option, dialect);
        var envFiles = envFiles(context, option, dialect);
        this.namesEnvFiles = !envFiles.isEmpty();
        boolean project = dialect == ComposeDialect.PROJECT;
        EnvironmentFiles.Read envResult;
        if (project) {
            var found = ProjectEnvironment.find(option.files(), envFiles, shell, files);
            this.fileNames = found.fileNames();
            this.foundOverride = found.hasFoundOverride();
            envResult = found.variables();
        } else {
            this.fileNames = option.files();
            this.foundOverride = false;
            boolean readsEnvFiles = dialect != ComposeDialect.DOCKER_STACK || !envFiles.isEmpty();
            envResult = readsEnvFiles
                    ? EnvironmentFiles.read(fileNames, envFiles, Environment.of(shell), files)
                    : new EnvironmentFiles.Read(Environment.of(shell), Diagnostics.none(), List.of());
        }
        this.environment = project && !fileNames.isEmpty()
                ? withProjectName(envResult.environment(), stack)
                : envResult.environment();
        this.baseEnvironment = envResult.environment();
        this.envFilePaths = envResult.paths();
        // For a project, omit the diagnostic that .env was read. It is meant for users of docker stack, which does not
        // read that file.
        this.environmentDiagnostics = new Diagnostics(envResult.diagnostics().all().stream()
                .filter(found -> !project || found.code() != Code.DOT_ENV_READ)
                .toList());
    }

    /** Sets COMPOSE_PROJECT_NAME, as Compose always does. */
    private Environment withProjectName(Environment base, Optional<String> stack) {
        var variables = new TreeMap<>(base.variables());
        var name = stack.or(() -> base.get(PROJECT_NAME_VARIABLE).filter(value -> !value.isEmpty()))
                .or(() -> declaredProjectName(base))
                .orElseGet(() -> nameOfDirectory(String.valueOf(directory().getFileName())));
        variables.put(PROJECT_NAME_VARIABLE, new Environment.Variable(name, "the project"));
        return new Environment(variables);
    }

    /** Returns the name that a project takes from its directory's. */
    static String nameOfDirectory(String fileName) {
        return fileName.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9_-]", "");
    }

    /** Returns the name that Compose would give the project; empty if there are no compose files. */
    Optional<String> projectName() throws CommandException {
        if (fileNames.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(readableProjectName()
                .orElseThrow(() -> CommandException.error("cannot read the project's name from "
                        + String.join(", ", fileNames) + "; specify the stack, or check the files with: "
                        + context.typedCommand()
                                .forSameFiles("validate")
                                .withFlag("--project")
                                .text())));
    }

    /**
     * Returns the project name that the compose files declare. Returns empty for standard input and pipes, which can be
     * read only once.
     */
    private Optional<String> declaredProjectName(Environment variables) {
        boolean regular = fileNames.stream()
                .flatMap(name -> Arrays.stream(name.split(",", -1)))
                .allMatch(name -> Files.isRegularFile(Path.of(name)));
        return regular ? ProjectFiles.name(fileNames, variables, files) : Optional.empty();
    }

    /** Like {@link #projectName}, but empty if the name cannot be read. */
    Optional<String> readableProjectName() {
        if (fileNames.isEmpty() || environmentDiagnostics.hasErrors()) {
            return Optional.empty();
        }
        return chosenProjectName().or(() -> declaredProjectName(baseEnvironment));
    }

    /** The name that a project in the working directory would have, if it has no file that Compose finds. */
    String nameWithoutFiles() {
        return chosenProjectName()
                .orElseGet(() -> nameOfDirectory(
                        String.valueOf(Path.of("").toAbsolutePath().getFileName())));
    }

    Optional<String> chosenProjectName() {
        return baseEnvironment.get(PROJECT_NAME_VARIABLE).filter(name -> !name.isEmpty());
    }

    boolean isProjectNamed(String name) {
        return readableProjectName().equals(Optional.of(name));
    }

    /** Returns the variables of the shell and the env files. */
    Map<String, String> variables() {
        var values = new HashMap<String, String>();
        environment.variables().forEach((name, variable) -> values.put(name, variable.value()));
        return values;
    }

    /** Returns the profiles of all services of a project, active or not. Empty for other files. */
    SortedMap<String, List<String>> serviceProfiles() {
        return dialect == ComposeDialect.PROJECT
                ? ProjectFiles.serviceProfiles(fileNames, environment, files)
                : new TreeMap<>();
    }

    /** Returns the names of all services in the files, as far as they can be read. Prints nothing. */
    static Set<String> serviceNames(CommandContext context, ComposeFileOption option, String stack) {
        return new ComposeInput(context, option, ComposeDialect.PROJECT, Optional.of(stack))
                .serviceProfiles()
                .keySet();
    }

    /** Whether a service with these profiles is active. */
    boolean isActive(List<String> profiles) {
        return profiles.isEmpty()
                || Arrays.stream(environment.get(PROFILES_VARIABLE).orElse("").split(",", -1))
                        .map(String::strip)
                        .anyMatch(active -> active.equals("*") || profiles.contains(active));
    }

    /** Activates the profiles of a service that the command line names. */
    void activate(List<String> profiles) {
        if (isActive(profiles)) {
            return;
        }
        var active = new ArrayList<>(profiles);
        environment.get(PROFILES_VARIABLE).ifPresent(active::addFirst);
        var variables = new TreeMap<>(environment.variables());
        variables.put(PROFILES_VARIABLE, new Environment.Variable(String.join(",", active), "the command line"));
        environment = new Environment(variables);
    }

    /** Returns the compose files, as given or as found in the project. There is at least one. */
    List<String> fileNames() throws CommandException {
        if (fileNames.isEmpty()) {
            throw CommandException.error(
                    dialect == ComposeDialect.PROJECT
                            ? "no compose.yaml or docker-compose.yml in this directory or its parents; specify a file with --compose-file"
                            : "specify a Compose file (with --compose-file)");
        }
        return fileNames;
    }

    /** Whether the last compose file is an override that nobody named. */
    boolean hasFoundOverride() {
        return foundOverride;
    }

    /** Returns the absolute paths of the env files that were read for interpolation. */
    List<String> envFilePaths() {
        return envFilePaths;
    }

    /** Whether those were named, and not found. */
    boolean namesEnvFiles() {
        return namesEnvFiles;
    }

    boolean isProject() {
        return dialect == ComposeDialect.PROJECT;
    }

    Optional<Environment.Variable> variable(String name) {
        return environment.variable(name);
    }

    /** The selected compose files, or else those that Compose would find. Empty if there are none. */
    List<String> foundFiles() {
        return fileNames;
    }

    /** In a project, COMPOSE_ENV_FILES is the default of {@code --env-file}. */
    private static List<String> envFiles(CommandContext context, ComposeFileOption option, ComposeDialect dialect) {
        var listed = context.environment().getOrDefault("COMPOSE_ENV_FILES", "");
        return dialect == ComposeDialect.PROJECT && option.envFiles().isEmpty() && !listed.isEmpty()
                ? List.of(listed.split(",", -1))
                : option.envFiles();
    }

    /** Appends the {@code --profile} values to COMPOSE_PROFILES. In a project they replace it, as in Compose. */
    private static Map<String, String> withProfiles(
            CommandContext context, ComposeFileOption option, ComposeDialect dialect) {
        var variables = new HashMap<>(context.environment());
        if (dialect == ComposeDialect.PROJECT && !option.profiles().isEmpty()) {
            variables.remove(PROFILES_VARIABLE);
        }
        option.profiles()
                .forEach(profile ->
                        variables.merge(PROFILES_VARIABLE, profile, (existing, added) -> existing + "," + added));
        return variables;
    }

    /** Returns all diagnostics for deploying the files as the given stack, or else as the stack that the files name. */
    Diagnostics check(Optional<String> stack) throws CommandException {
        var loaded = ComposeLoader.load(fileNames(), environment, files, dialect);
        var diagnostics = diagnosticsOf(loaded);
        return loaded.file()
                .map(file -> check(stack.orElseGet(() -> declaredName(file)), file))
                .map(diagnostics::and)
                .orElse(diagnostics);
    }

    private Diagnostics check(String stack, ComposeFile file) {
        var converted = StackConverter.convert(stack, file, files, dialect);
        return converted
                .stack()
                .map(spec -> {
                    var binds = ProjectBinds.resolve(file, spec, directory());
                    bindNotes.addAll(binds.listing());
                    binds.stack()
                            .filter(_ -> dialect == ComposeDialect.PROJECT)
                            .ifPresent(resolved ->
                                    bindNotes.addAll(HostSharing.of(resolved).notes()));
                    return binds.diagnostics();
                })
                .map(converted.diagnostics()::and)
                .orElse(converted.diagnostics());
    }

    /** After {@link #check}, returns a line for each bind mount that describes how a first deploy would provide it. */
    List<String> bindNotes() {
        return bindNotes;
    }

    /**
     * Returns the directory against which relative paths are resolved: that of the first compose file, or the working
     * directory for standard input.
     */
    private Path directory() {
        return Path.of(fileNames.getFirst().split(",", -1)[0])
                .toAbsolutePath()
                .resolve("..")
                .normalize();
    }

    /**
     * Replaces a project's bind mounts with mounts that are available on the nodes, and labels the services that must
     * run on the same node.
     */
    ProjectBinds.Result resolveBinds(ComposeFile file, StackSpec spec, DeployedBinds deployed, List<String> accepted)
            throws CommandException {
        var binds = ProjectBinds.resolve(file, spec, directory(), deployed, accepted);
        var stack = requireValid(binds.stack(), binds.diagnostics());
        if (dialect != ComposeDialect.PROJECT) {
            return binds;
        }
        var sharing = HostSharing.of(stack);
        return new ProjectBinds.Result(
                Optional.of(sharing.withColocationLabels()),
                binds.archives(),
                binds.largeUploads(),
                binds.notes().and(sharing.notes()),
                binds.diagnostics());
    }

    private static String declaredName(ComposeFile file) {
        return file.name().map(Located::value).orElse(PLACEHOLDER_STACK);
    }

    /** Returns the merged files as one tree, for {@code config}. */
    Yaml.Mapping forDisplay(boolean interpolate) throws CommandException {
        var loaded = ComposeLoader.loadForDisplay(fileNames(), environment, files, interpolate, dialect);
        return requireValid(loaded.tree(), environmentDiagnostics.and(loaded.diagnostics()));
    }

    /** Returns the merged files as a deployable model. */
    ComposeFile forDeploy() throws CommandException {
        var loaded = ComposeLoader.load(fileNames(), environment, files, dialect);
        trace = Optional.of(loaded.inputs());
        return requireValid(loaded.file(), diagnosticsOf(loaded));
    }

    private Diagnostics diagnosticsOf(ComposeLoader.Loaded loaded) {
        var found = environmentDiagnostics.and(loaded.diagnostics());
        return namesEnvFiles && dialect != ComposeDialect.DOCKER_STACK
                ? found.and(ReplacedDotEnv.check(loaded, fileNames, environment, files))
                : found;
    }

    /** After {@link #forDeploy}, returns what it read. */
    InputTrace trace() {
        return trace.orElseThrow();
    }

    /** Returns the stack that the first file alone defines; empty if that has errors. Prints nothing. */
    Optional<StackSpec> convertMainFile(String stack) {
        return ComposeLoader.load(fileNames.subList(0, 1), environment, files, dialect)
                .file()
                .flatMap(file ->
                        StackConverter.convert(stack, file, files, dialect).stack());
    }

    /** Converts the model to a stack spec and the contents of its secrets and configs. */
    StackConverter.Converted convert(String stack, ComposeFile file) throws CommandException {
        var converted = StackConverter.convert(stack, file, files, dialect);
        requireValid(converted.stack(), converted.diagnostics());
        return converted;
    }

    /** Names each key read so far that Docker ignores but stackctl applies, with its location. */
    List<String> honoredKeys() {
        return notes.stream()
                .filter(note -> note.code() == Code.NOW_HONOURED)
                .map(note -> note.related().getFirst().note()
                        + note.span().map(span -> " (" + span + ")").orElse(""))
                .toList();
    }

    private <T> T requireValid(Optional<T> result, Diagnostics diagnostics) throws CommandException {
        DiagnosticAnnotations.report(context, diagnostics.withoutNotes());
        String text = new DiagnosticPrinter(context.color() ? Palette.ANSI : Palette.PLAIN)
                .printGrouped(diagnostics.withoutNotes());
        notes.addAll(diagnostics.notes());
        if (result.isEmpty() || diagnostics.hasErrors()) {
            throw CommandException.coloredError(text.stripTrailing());
        }
        if (!text.isEmpty()) {
            context.printColoredNotice(text.stripTrailing());
        }
        return result.get();
    }
}
