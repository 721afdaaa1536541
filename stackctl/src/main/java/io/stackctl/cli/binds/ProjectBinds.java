package io.stackctl.cli.binds;

import io.stackctl.cli.binds.BindResolver.Resolved;
import io.stackctl.cluster.Bytes;
import io.stackctl.compose.model.ComposeFile;
import io.stackctl.compose.model.Mount;
import io.stackctl.diagnostic.Code;
import io.stackctl.diagnostic.Diagnostic;
import io.stackctl.diagnostic.Diagnostics;
import io.stackctl.spec.ConfigSpec;
import io.stackctl.spec.Namespace;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.StackSpec;
import io.stackctl.spec.archive.ArchiveConfigs;
import io.stackctl.template.TerminalText;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/** Rewrites a stack so that the binds of its project work on nodes that do not have the project's directory. */
public final class ProjectBinds {
    /** The name prefix for configs that hold uploaded files. It follows the stack's prefix. */
    public static final String CONFIG_PREFIX = "files.";

    /** Like {@link #CONFIG_PREFIX}, for the volumes that replace bind mounts. */
    public static final String VOLUME_PREFIX = "dir.";

    private final ComposeFile file;
    private final StackSpec stack;
    private final BindSources paths;
    private final BindNames names;
    private final DeployedBinds deployed;
    private final WorkTree project;
    private final IgnoredUploads ignoredUploads;
    private final Diagnostics.Collector diagnostics = new Diagnostics.Collector();
    private final TreeMap<Path, Resolved> resolved = new TreeMap<>();
    private final TreeMap<String, Bytes> archives = new TreeMap<>();
    private final List<LargeUpload> largeUploads = new ArrayList<>();

    /**
     * The result.
     *
     * @param stack empty if there are errors
     * @param archives the contents of the configs that were added to the stack, by name
     * @param largeUploads the uploads whose contents must be sent before the deploy
     * @param notes a line for each bind and each warning, for the plan
     */
    public record Result(
            Optional<StackSpec> stack,
            SortedMap<String, Bytes> archives,
            List<LargeUpload> largeUploads,
            PlanNotes notes,
            Diagnostics diagnostics) {
        /** The lines for people. */
        public List<String> listing() {
            return notes.text();
        }
    }

    private ProjectBinds(
            ComposeFile file, StackSpec stack, Path directory, DeployedBinds deployed, List<String> accepted) {
        this.deployed = deployed;
        this.file = file;
        this.stack = stack;
        this.paths = new BindSources(directory, BindClassifier.realPath(directory));
        this.names = new BindNames(stack.name());
        this.project = WorkTree.containing(paths.realDirectory());
        this.ignoredUploads = new IgnoredUploads(project, names, deployed, accepted);
    }

    /**
     * Resolves the binds of a file that was read as a project. Any other file is left as it is.
     *
     * @param stack the stack spec that was converted from the file
     * @param directory the directory of the first compose file
     * @param accepted the tokens of {@code --accept} and {@code x-accept}
     */
    public static Result resolve(
            ComposeFile file, StackSpec stack, Path directory, DeployedBinds deployed, List<String> accepted) {
        return hasBinds(file)
                ? new ProjectBinds(file, stack, directory.toAbsolutePath().normalize(), deployed, accepted).resolve()
                : new Result(Optional.of(stack), new TreeMap<>(), List.of(), PlanNotes.NONE, Diagnostics.none());
    }

    /** Resolves the binds as for a first deploy. */
    public static Result resolve(ComposeFile file, StackSpec stack, Path directory) {
        return resolve(file, stack, directory, DeployedBinds.NONE, List.of());
    }

    public static boolean hasBinds(ComposeFile file) {
        return file.services().values().stream()
                .anyMatch(service -> service.mounts().stream()
                        .anyMatch(mount -> mount.project().isPresent()));
    }

    private Result resolve() {

        var resolver = new BindResolver(paths, names, deployed, project, this::users, ignoredUploads);
        var bound = paths.of(file, project.root());
        resolved.putAll(resolver.resolve(bound, diagnostics));
        var ownerBySyncedVolume = new TreeMap<Path, String>();
        for (var bind : resolved.values()) {
            bind.syncedFiles()
                    .ifPresent(_ -> ownerBySyncedVolume.put(bind.volumeRoot().path(), ""));
        }
        for (var bind : resolved.values()) {
            boolean synced = ownerBySyncedVolume.containsKey(bind.volumeRoot().path());
            if (bind.outcome() instanceof Outcome.Volume(var reason, var files) && files.isEmpty()) {
                if (!synced && !resolver.hasVolume(bind.volumeRoot())) {
                    checkInnerVolumes(bind.source());
                }
                if (!synced || bind.subpath().isEmpty()) {
                    warnOfLocalFiles(bind, reason.text());
                }
            }
        }
        resolved.values().forEach(this::warnOfIgnoredOwner);
        var mountPoints = new TreeMap<Path, Map<String, Boolean>>();
        var binds = stack.services().stream()
                .map(spec -> new ServiceBinds(
                        spec,
                        declaredMounts(spec),
                        paths,
                        resolved,
                        names,
                        deployed,
                        ownerBySyncedVolume,
                        this::hasSeveralOwners))
                .toList();
        binds.forEach(ServiceBinds::recordSyncedFileOwners);
        var services =
                binds.stream().map(service -> service.rewrite(mountPoints)).toList();
        var rewritten = stack.withServices(services).withContents(stack.secrets(), configs(mountPoints));
        return new Result(
                Optional.of(rewritten).filter(_ -> !diagnostics.hasErrors()),
                archives,
                List.copyOf(largeUploads),
                notes(rewritten).and(remarks(resolver.warnings(resolved, bound))),
                diagnostics.toDiagnostics());
    }

    private void warnOfIgnoredOwner(Resolved bind) {
        if (bind.outcome() instanceof Outcome.NodePath || bind.outcome() instanceof Outcome.NodeDirectory) {
            bind.source().mounts().stream()
                    .flatMap(mount -> mount.project().flatMap(Mount.ProjectBind::owner).stream())
                    .forEach(owner -> diagnostics.add(Diagnostic.at(
                                    owner.span(), Code.IGNORED_KEY, "`x-owner` has no effect on a path on the node")
                            .withLabel("run `chown` there")));
        }
    }

    private void warnOfLocalFiles(Resolved bind, String reason) {
        var source = bind.source();
        if (!source.hasExplicitBindMode("data") && !BindClassifier.isMissingOrEmpty(source.path())) {
            diagnostics.add(Diagnostic.at(
                            source.span(),
                            Code.FILES_NOT_UPLOADED,
                            "the files in `" + source.name() + "` are not uploaded; it becomes the volume "
                                    + names.volume(bind.volumeRoot()) + " (" + reason + ")")
                    .withLabel("to send them to the volume, add `x-bind: sync`; `x-bind: data` removes this warning"));
        }
    }

    private void checkInnerVolumes(BindSource source) {
        resolved.values().stream()
                .filter(other -> other.outcome() instanceof Outcome.Volume && source.contains(other.source()))
                .filter(_ -> !source.writable())
                .findFirst()
                .map(inner -> BindProblem.invalid(
                        "`" + source.name() + "` is read-only, so the volume for `"
                                + inner.source().name() + "` cannot be mounted inside it",
                        "bind `" + inner.source().name() + "` itself, or remove `:ro`"))
                .ifPresent(problem -> diagnostics.add(problem.at(source.span())));
    }

    private List<ServiceSpec> users(BindSource source) {
        return stack.services().stream()
                .filter(spec -> !Collections.disjoint(declaredMounts(spec), source.mounts()))
                .toList();
    }

    /** Root can use any file, and the volume would belong to the first other user that writes it. */
    private boolean hasSeveralOwners(BindSource source) {
        var owners = new TreeSet<String>();
        boolean ownerWrites = false;
        for (ServiceSpec spec : users(source)) {
            for (Mount mount : declaredMounts(spec)) {
                Optional<String> user = ServiceBinds.nonRootUser(spec, mount);
                if (source.mounts().contains(mount) && user.isPresent()) {
                    owners.add(user.get());
                    ownerWrites |= !mount.readOnly();
                }
            }
        }
        return owners.size() > (ownerWrites ? 1 : 0);
    }

    private List<Mount> declaredMounts(ServiceSpec spec) {
        var service = file.services().get(spec.name().substring(stack.name().length() + 1));
        return service == null ? List.of() : service.mounts();
    }

    private List<ConfigSpec> configs(Map<Path, Map<String, Boolean>> mountPoints) {
        var configs = new ArrayList<>(stack.configs());
        var packed = new TreeSet<Path>();
        var uploads = new StackArchives();
        for (var bind : resolved.values()) {
            var tree = files(bind);
            if (tree.isPresent()
                    && !diagnostics.hasErrors()
                    && packed.add(bind.volumeRoot().path())) {
                try {
                    uploads.add(
                            configName(bind.volumeRoot()),
                            bind.volumeRoot(),
                            tree.get(),
                            mountPoints.getOrDefault(bind.volumeRoot().path(), Map.of()));
                } catch (BindProblem problem) {
                    diagnostics.add(problem.at(bind.source().span()));
                }
            }
        }
        uploads.all().forEach((name, upload) -> configs.add(config(name, upload)));
        configs.sort(Comparator.comparing(ConfigSpec::name));
        return configs;
    }

    /**
     * Returns the files to pack for a bind. All bound paths in one volume share one archive, so their files are merged.
     */
    private Optional<BoundTree> files(Resolved bind) {
        if (bind.outcome() instanceof Outcome.Upload(var tree)) {
            return Optional.of(tree);
        }
        var parts = resolved.values().stream()
                .filter(other ->
                        other.volumeRoot().path().equals(bind.volumeRoot().path()))
                .flatMap(other -> other.syncedFiles().stream())
                .toList();
        return bind.syncedFiles().map(_ -> BoundTree.union(bind.volumeRoot(), bind.volumeDirectory(), parts));
    }

    private String configName(BindSource source) throws BindProblem {
        var name = names.config(source);
        if (stack.externalConfigs().contains(name)
                || stack.configs().stream().anyMatch(config -> config.name().equals(name))) {
            throw BindProblem.invalid(
                    "`" + source.name() + "` is uploaded as config " + name + ", which the file also declares",
                    "rename that config");
        }
        return name;
    }

    private ConfigSpec config(String name, StackArchives.PackedUpload packed) {
        archives.put(name, packed.archive().content());
        packed.archive().largeUpload().ifPresent(largeUploads::add);
        var labels = new TreeMap<>(Map.of(
                Namespace.LABEL,
                stack.name(),
                ArchiveConfigs.SOURCE_LABEL,
                packed.source().name()));
        ignoredUploads.record(name, packed).ifPresent(record -> labels.put(IgnoredLabel.KEY, record.text()));
        return new ConfigSpec(
                name, labels, Optional.of(packed.archive().version()), Optional.of(ArchiveConfigs.DRIVER));
    }

    private PlanNotes notes(StackSpec rewritten) {
        var text = new ArrayList<String>();
        var json = new ArrayList<String>();
        file.services().forEach((service, declared) -> {
            for (var mount : declared.mounts()) {
                bindOf(mount).ifPresent(bind -> {
                    boolean writableCopies = deployed.hasWritableCopies(names.config(bind.source()));
                    boolean spreads = bind.spreads(names, deployed);
                    json.add(BindListing.line(
                            service, mount, bind, names, writableCopies, spreads, Outcome.Volume.Reason::json));
                    if (BindListing.hasCaveat(mount, bind)
                            || !deployed.isUnchanged(rewritten, stack.name() + "_" + service, mount.target())) {
                        text.add(BindListing.line(
                                service, mount, bind, names, writableCopies, spreads, Outcome.Volume.Reason::text));
                    }
                });
            }
        });
        return new PlanNotes(text, json, json.size() - text.size());
    }

    private Optional<Resolved> bindOf(Mount mount) {
        return mount.project().isPresent() && BindSources.isAbsoluteUnixPath(BindSources.source(mount))
                ? Optional.ofNullable(resolved.get(paths.path(BindSources.source(mount))))
                : Optional.empty();
    }

    private List<String> remarks(List<String> warnings) {
        var lines = new ArrayList<String>();
        largeUploads.forEach(upload -> lines.add(TerminalText.singleLine("Large upload " + upload.name()
                + ": stored encrypted with the cluster's images, which `cluster backup` omits")));
        ignoredUploads.notes().forEach(note -> lines.add(TerminalText.singleLine(note)));
        warnings.forEach(warning -> lines.add(TerminalText.singleLine("WARNING: " + warning)));
        return lines;
    }
}
