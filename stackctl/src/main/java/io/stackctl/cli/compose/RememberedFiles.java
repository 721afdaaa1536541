package io.stackctl.cli.compose;

import io.stackctl.cli.binds.GitClone;
import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.CommandException;
import io.stackctl.cluster.DeployRecord.Source;
import io.stackctl.compose.ComposeDialect;
import io.stackctl.plan.Checkout;
import io.stackctl.template.TerminalText;
import io.stackctl.view.RememberedDeploys;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The files of a stack's last deploy, as they are found from the working directory.
 *
 * @param composeFiles relative to the working directory, as are the {@code envFiles}
 * @param missingEnvFiles those that are left out, because they do not exist here
 * @param unreadOverride the override file that Compose would add to them
 * @param areFoundAnyway whether Compose would choose the same compose files
 */
record RememberedFiles(
        Source source,
        List<String> composeFiles,
        List<String> envFiles,
        List<String> missingEnvFiles,
        Optional<String> unreadOverride,
        boolean areFoundAnyway) {
    /**
     * Empty if {@code COMPOSE_FILE} chooses the files, or a remembered compose file is missing here.
     *
     * @param live the short names of the stack's services
     * @param namesEnvFiles whether the command has env files of its own
     * @throws CommandException if the stack's services came from different first files
     */
    static Optional<RememberedFiles> find(
            CommandContext context,
            RememberedDeploys remembered,
            Collection<String> live,
            boolean namesEnvFiles,
            boolean prunes)
            throws CommandException {
        var local = new ComposeInput(context, new ComposeFileOption(), ComposeDialect.PROJECT);
        if (local.variable("COMPOSE_FILE")
                .filter(variable -> !variable.value().isEmpty())
                .isPresent()) {
            return Optional.empty();
        }
        List<Path> found = local.foundFiles().stream()
                .map(name -> Path.of(name).toAbsolutePath().normalize())
                .toList();
        Checkout checkout = checkout();
        List<Source> sources = remembered.sources().stream()
                .filter(source -> !checkout.isOtherThan(source.remotes())
                        && (live.isEmpty() || source.services().stream().anyMatch(live::contains)))
                .toList();
        List<RememberedFiles> here = sources.stream()
                .flatMap(source -> locate(source, found, namesEnvFiles).stream())
                .toList();
        boolean hasUnknownSource = live.stream()
                .anyMatch(name -> remembered.sources().stream()
                        .noneMatch(source -> source.services().contains(name)));
        if ((sources.size() > 1 || hasUnknownSource)
                && local.isProjectNamed(remembered.stack())
                && sources.stream().anyMatch(Source::project)) {
            // A project's own command has never needed -c, whatever else is deployed into its stack.
            return here.stream()
                    .filter(files -> absolute(files.composeFiles().getFirst()).equals(found.getFirst()))
                    .findFirst();
        }
        if (sources.size() > 1 || (hasUnknownSource && prunes && !here.isEmpty())) {
            String files = sources.stream()
                    .map(source -> source.composeFiles().isEmpty()
                            ? "a temporary file"
                            : TerminalText.singleLine(source.composeFiles().getFirst()))
                    .distinct()
                    .collect(Collectors.joining(", "));
            throw CommandException.error("the services of " + remembered.stack() + " came from different files ("
                    + files + (hasUnknownSource ? ", and one that is not recorded" : "")
                    + "); choose with -c. Nothing was changed");
        }
        return here.stream().findFirst();
    }

    /** As Compose does, looks in the working directory and its parents, but never past another project. */
    private static Optional<RememberedFiles> locate(Source source, List<Path> found, boolean namesEnvFiles) {
        List<String> envFiles = namesEnvFiles ? List.of() : source.envFiles();
        if (source.composeFiles().isEmpty()
                || !Stream.concat(source.composeFiles().stream(), envFiles.stream())
                        .allMatch(RememberedFiles::staysInside)) {
            return Optional.empty();
        }
        for (Path root = workingDirectory(); root != null; root = root.getParent()) {
            Path first = root.resolve(source.composeFiles().getFirst());
            if (Files.isRegularFile(first)) {
                boolean isPastProject = !found.isEmpty()
                        && !root.startsWith(directory(found.getFirst()))
                        && !directory(first).startsWith(directory(found.getFirst()));
                boolean isOtherProject = source.directory().isPresent()
                        && GitClone.pathOf(directory(first))
                                .filter(path -> !source.directory().get().equals(path))
                                .isPresent();
                return isPastProject || isOtherProject ? Optional.empty() : at(root, source, envFiles, found);
            }
            if (Files.exists(root.resolve(".git"))) {
                break;
            }
        }
        return Optional.empty();
    }

    private static Optional<RememberedFiles> at(Path root, Source source, List<String> envFiles, List<Path> found) {
        List<Path> compose = source.composeFiles().stream().map(root::resolve).toList();
        List<Path> variables = envFiles.stream()
                .map(root::resolve)
                .filter(Files::isRegularFile)
                .toList();
        List<Path> missing = envFiles.stream()
                .map(root::resolve)
                .filter(file -> !variables.contains(file))
                .toList();
        if (!compose.stream().allMatch(Files::isRegularFile)) {
            return Optional.empty();
        }
        Optional<Path> unread = found.stream()
                .skip(1)
                .filter(override ->
                        source.project() && found.getFirst().equals(compose.getFirst()) && !compose.contains(override))
                .findFirst();
        return Optional.of(new RememberedFiles(
                source,
                relative(compose),
                relative(variables),
                relative(missing),
                relative(unread.stream().toList()).stream().findFirst(),
                source.project() && compose.equals(found)));
    }

    /** The names come from the cluster, and so from anyone who may deploy the stack. */
    private static boolean staysInside(String name) {
        try {
            Path path = Path.of(name);
            return !path.isAbsolute()
                    && !path.normalize().startsWith("..")
                    && !name.isEmpty()
                    && !name.equals("-")
                    && !name.contains(",");
        } catch (InvalidPathException _) {
            return false;
        }
    }

    private static Checkout checkout() {
        return GitClone.containing(workingDirectory())
                .map(clone -> new Checkout(clone.remotes(), List.of()))
                .orElse(Checkout.NONE);
    }

    /** Like {@link #find}, but empty if the choice is ambiguous. */
    static Optional<RememberedFiles> findIfCertain(
            CommandContext context, RememberedDeploys remembered, boolean namesEnvFiles) {
        try {
            return find(context, remembered, List.of(), namesEnvFiles, false);
        } catch (CommandException _) {
            return Optional.empty();
        }
    }

    /** Adds the files to those of a command that names no compose file. */
    void applyTo(ComposeFileOption option) {
        option.files().addAll(areFoundAnyway ? List.of() : composeFiles);
        option.envFiles().addAll(envFiles);
    }

    /** Empty if the command would have read the same files anyway. */
    Optional<String> notice(String stack) {
        String files = Stream.concat(composeFiles.stream(), envFiles.stream()).collect(Collectors.joining(", "));
        return Optional.of(TerminalText.singleLine("Using " + files + ", as the last deploy of " + stack + " did"
                        + (missingEnvFiles.isEmpty()
                                ? ""
                                : "; " + String.join(", ", missingEnvFiles) + " cannot be found here")
                        + unreadOverride
                                .map(file -> "; to read " + file + " too, name the files with -c")
                                .orElse("")))
                .filter(_ -> !areFoundAnyway || !envFiles.isEmpty() || !missingEnvFiles.isEmpty());
    }

    private static List<String> relative(List<Path> files) {
        return files.stream()
                .map(file -> workingDirectory().relativize(file).toString())
                .toList();
    }

    private static Path directory(Path file) {
        return file.resolveSibling("");
    }

    private static Path absolute(String name) {
        return Path.of(name).toAbsolutePath().normalize();
    }

    private static Path workingDirectory() {
        return absolute("");
    }
}
