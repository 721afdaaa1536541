package io.stackctl.cli.binds;

import io.stackctl.cli.binds.BindResolver.Resolved;
import io.stackctl.cli.client.connection.ClusterException;
import io.stackctl.cluster.Bytes;
import io.stackctl.spec.ConfigSpec;
import io.stackctl.spec.archive.ArchiveEntry;
import io.stackctl.spec.archive.InvalidArchive;
import io.stackctl.spec.archive.Manifest;
import io.stackctl.wire.ArchiveCodec;
import io.stackctl.wire.StoredArchive;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Keeps the deployed files that Git ignores if the client has no such file under the bound path, as in a fresh clone. They
 * become part of the new archive, so that nodes, revisions and rollbacks treat them like any other file.
 */
final class IgnoredUploads {
    private static final String REMOVAL_TOKEN = "remove:";
    private static final int MAX_LISTED = 3;

    private final WorkTree project;
    private final BindNames names;
    private final DeployedBinds deployed;
    private final List<String> accepted;
    private final List<String> notes = new ArrayList<>();

    IgnoredUploads(WorkTree project, BindNames names, DeployedBinds deployed, List<String> accepted) {
        this.project = project;
        this.names = names;
        this.deployed = deployed;
        this.accepted = accepted;
    }

    /** Returns a line for each path whose files were kept. */
    List<String> notes() {
        return notes;
    }

    /** Returns the deployed outcome of a path that the client lacks; empty if it exists or has no files to keep. */
    Optional<Outcome> ofMissingPath(BindSource source) throws BindProblem {
        String config = names.config(source);
        boolean synced = deployed.isSynced(config);
        if (Files.exists(source.path(), LinkOption.NOFOLLOW_LINKS)
                || !source.explicitBindMode()
                        .map((synced ? "sync" : "upload")::equals)
                        .orElse(true)) {
            return Optional.empty();
        }
        boolean inParent = synced && deployed.isFileVolume(names.volume(source)).orElse(false);
        var tree = BoundTree.empty(source);
        keep(source, tree, config, inParent ? "./" + PathHints.name(source.path()) : ArchiveEntry.ROOT);
        return tree.hasKeptFiles()
                ? Optional.of(synced ? Outcome.Volume.synced(tree) : new Outcome.Upload(tree))
                : Optional.empty();
    }

    /** Adds the files to keep to those of a path that the client has. */
    void complete(Resolved bind) throws BindProblem {
        Optional<BoundTree> files =
                bind.outcome() instanceof Outcome.Upload(var tree) ? Optional.of(tree) : bind.syncedFiles();
        BindSource source = bind.source();
        if (files.isPresent()
                && files.get().isDirectory()
                && !files.get().hasKeptFiles()
                && !files.get().hasLeftOutFiles()
                && !hasIgnoredFile(files.get(), project.treeFor(source))) {
            keep(
                    source,
                    files.get(),
                    names.config(bind.volumeRoot()),
                    bind.subpath().map("./"::concat).orElse(ArchiveEntry.ROOT));
        }
    }

    private static boolean hasIgnoredFile(BoundTree tree, WorkTree git) {
        return tree.files().stream().anyMatch(file -> !PathHints.isPlaceholder(file) && git.ignores(file));
    }

    /** Returns the label of a new archive. An unchanged archive without one gets none, so that an upgrade changes nothing. */
    Optional<IgnoredLabel> record(String config, StackArchives.PackedUpload packed) {
        if (deployed.config(config)
                .filter(old -> IgnoredLabel.of(old).isEmpty()
                        && old.version().equals(Optional.of(packed.archive().version())))
                .isPresent()) {
            return Optional.empty();
        }
        WorkTree git = project.treeFor(packed.source());
        BoundTree tree = packed.tree();
        return Optional.of(
                tree.hasKeptFiles() || hasIgnoredFile(tree, git) || isIgnored(packed.source(), git)
                        ? IgnoredLabel.besides(tree.archivePathsOf(git::tracks))
                        : IgnoredLabel.NONE);
    }

    private static boolean isIgnored(BindSource source, WorkTree git) {
        return git.ignores(source.path());
    }

    /** {@code root} is the source's path in the config's archive. */
    private void keep(BindSource source, BoundTree tree, String config, String root) throws BindProblem {
        Optional<ConfigSpec> old = deployed.config(config);
        Optional<IgnoredLabel> label = old.flatMap(IgnoredLabel::of);
        if (old.isEmpty()
                || label.equals(Optional.of(IgnoredLabel.NONE))
                || accepted.contains(REMOVAL_TOKEN + source.name())) {
            return;
        }
        try {
            byte[] archive = deployed.archives()
                    .read(config, old.get().version().orElseThrow())
                    .orElseThrow(() -> unreadable(source, "a concurrent deploy has replaced them"))
                    .toArray();
            Manifest manifest = Manifest.read(archive);
            SortedSet<String> ignored = ignoredPaths(source, manifest, root, label);
            ignored.removeIf(path -> tree.contains(relative(root, path)));
            List<String> listed = manifest.entries().stream()
                    .filter(entry -> ignored.contains(entry.path()) && isContent(entry))
                    .map(entry -> source.name() + entry.path().substring(root.length()))
                    .toList();
            if (!listed.isEmpty()) {
                read(archive, manifest, withParents(ignored, root))
                        .forEach(file ->
                                tree.keep(file.at(relative(root, file.entry().path()))));
                notes.add(note(source, listed));
            }
        } catch (ClusterException | InvalidArchive | IOException failure) {
            throw unreadable(source, String.valueOf(failure.getMessage()));
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw unreadable(source, "interrupted");
        }
    }

    private SortedSet<String> ignoredPaths(
            BindSource source, Manifest manifest, String root, Optional<IgnoredLabel> label) {
        WorkTree git = project.treeFor(source);
        var ignored = new TreeSet<String>();
        for (ArchiveEntry entry : manifest.entries()) {
            if (!(entry.path() + "/").startsWith(root + "/")) {
                continue;
            }
            String name = relative(root, entry.path());
            boolean isIgnored = Stream.of(source.path(), BindClassifier.realPath(source.path()))
                    .anyMatch(base ->
                            git.ignores(base.resolve(name).normalize(), entry instanceof ArchiveEntry.Directory));
            if (isIgnored
                    && label.filter(known -> known.wasTracked(entry.path())).isEmpty()) {
                ignored.add(entry.path());
            } else if (label.isEmpty() && isContent(entry)) {
                // Clients without the label sent ignored files only if the path had no others, so Git tracked all of
                // these.
                return new TreeSet<>();
            }
        }
        return ignored;
    }

    /** An empty file may be only a mount point, or stand for a volume's file that was never sent. */
    private static boolean isContent(ArchiveEntry entry) {
        return entry instanceof ArchiveEntry.Link
                || (entry instanceof ArchiveEntry.Regular file
                        && file.size() > 0
                        && !PathHints.isPlaceholder(Path.of(file.path())));
    }

    private static String relative(String root, String path) {
        return ArchiveEntry.ROOT + path.substring(root.length());
    }

    private static Set<String> withParents(Set<String> paths, String root) {
        var all = new TreeSet<>(Set.of(root));
        for (String path : paths) {
            for (String part = path; part.length() > root.length(); part = part.substring(0, part.lastIndexOf('/'))) {
                all.add(part);
            }
        }
        return all;
    }

    private static List<KeptFile> read(byte[] archive, Manifest manifest, Set<String> paths)
            throws InvalidArchive, IOException {
        Optional<StoredArchive> large = StoredArchive.read(manifest, archive);
        if (large.isPresent()) {
            return manifest.entries().stream()
                    .filter(entry -> paths.contains(entry.path()))
                    .map(entry -> new KeptFile(entry, Bytes.of(new byte[0]), large))
                    .toList();
        }
        var files = new ArrayList<KeptFile>();
        ArchiveCodec.unpack(archive, (entry, content) -> {
            if (paths.contains(entry.path())) {
                files.add(new KeptFile(entry, Bytes.of(content.readAllBytes()), Optional.empty()));
            }
        });
        return List.copyOf(files);
    }

    private static String note(BindSource source, List<String> files) {
        return "Kept as deployed, because git ignores them and they are missing here: "
                + String.join(", ", files.subList(0, Math.min(files.size(), MAX_LISTED)))
                + (files.size() > MAX_LISTED ? " and " + (files.size() - MAX_LISTED) + " more" : "")
                + "; " + removalHint(source);
    }

    static String removalHint(BindSource source) {
        String token = REMOVAL_TOKEN + source.name();
        String word = token.matches("[\\w:./~-]+") ? token : "'" + token.replace("'", "'\\''") + "'";
        return "to remove them, " + (Files.exists(source.path()) ? "" : "create the path and ") + "add --accept "
                + word;
    }

    private static BindProblem unreadable(BindSource source, String reason) {
        return BindProblem.invalid(
                "cannot read the deployed files of `" + source.name() + "`, to keep those that git ignores: " + reason,
                "deploy again");
    }
}
