package io.stackctl.cli.commands.stack;

import io.stackctl.cli.client.ClusterClient;
import io.stackctl.cli.client.DeployedConfigs;
import io.stackctl.cli.client.Responses.StoredContent;
import io.stackctl.cli.client.connection.ClusterException;
import io.stackctl.cli.compose.PreparedDeploy;
import io.stackctl.plan.FieldChange;
import io.stackctl.plan.ObjectKind;
import io.stackctl.plan.PlanStep;
import io.stackctl.plan.StackPlan;
import io.stackctl.spec.ContentVersion;
import io.stackctl.spec.archive.ArchiveConfigs;
import io.stackctl.spec.archive.ArchiveEntry;
import io.stackctl.spec.archive.InvalidArchive;
import io.stackctl.spec.archive.Manifest;
import io.stackctl.spec.project.SourceLabel;
import io.stackctl.wire.ArchiveCodec;
import io.stackctl.wire.StoredArchive;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Compares the configs and uploaded files of a deploy with the deployed ones. It reads those with the call of {@code
 * config inspect}, so the manager applies the caller's role, and no content ever enters a plan.
 */
final class ContentDiffs {
    private static final int MAX_FILES = 20;
    private static final String BEYOND_LIMIT = "(not shown: a plan compares at most " + MAX_FILES + " files)";

    private final ClusterClient client;
    private final PreparedDeploy deploy;
    private final KnownSecrets secrets;
    private int compared;

    private ContentDiffs(ClusterClient client, PreparedDeploy deploy) {
        this.client = client;
        this.deploy = deploy;
        this.secrets = new KnownSecrets(deploy.secretValues());
    }

    /** Returns the lines to print below each changed config, by its name. */
    static Map<String, List<String>> of(ClusterClient client, PreparedDeploy deploy, StackPlan plan)
            throws InterruptedException {
        var diffs = new ContentDiffs(client, deploy);
        var lines = new HashMap<String, List<String>>();
        for (var step : changedConfigs(plan)) {
            lines.put(step.subject().name(), diffs.describe(step));
        }
        return lines;
    }

    /** Like {@link #of}, for output that may be kept in a log. */
    static Map<String, List<String>> withheld(StackPlan plan) {
        return changedConfigs(plan).stream()
                .collect(Collectors.toMap(
                        step -> step.subject().name(),
                        _ -> List.of("(to see the changed lines, add --show-contents)")));
    }

    private static List<PlanStep.NewVersion> changedConfigs(StackPlan plan) {
        return plan.steps().stream()
                .filter(step ->
                        step instanceof PlanStep.NewVersion && step.subject().kind() == ObjectKind.CONFIG)
                .map(PlanStep.NewVersion.class::cast)
                .toList();
    }

    private List<String> describe(PlanStep.NewVersion step) throws InterruptedException {
        if (compared >= MAX_FILES) {
            return List.of(BEYOND_LIMIT);
        }
        var name = step.subject().name();
        var updated = deploy.request().configs().get(name);
        try {
            var deployed = DeployedConfigs.find(client, name, step.before());
            if (deployed.isEmpty() || updated == null) {
                return List.of("(not shown: the deployed version is not available)");
            }
            if (isArchive(deployed.get())) {
                return describeUpload(step, deployed.get(), updated.toArray());
            }
            var prefix = deploy.request().stack().name() + "_";
            var shortName = name.startsWith(prefix) ? name.substring(prefix.length()) : name;
            return compare(shortName, deployed.get().content().toArray(), updated.toArray());
        } catch (ClusterException | InvalidArchive | IOException failure) {
            // The plan is complete without the contents.
            return List.of("(not shown: cannot read the deployed version: " + failure.getMessage() + ")");
        }
    }

    private static boolean isArchive(StoredContent config) {
        return ArchiveConfigs.isArchive(new ContentVersion(config.version()));
    }

    /** Compares the files that the plan lists as changed. Those that are added or removed are only named. */
    private List<String> describeUpload(PlanStep.NewVersion step, StoredContent deployed, byte[] updated)
            throws InvalidArchive, IOException {
        var old = deployed.content().toArray();
        if (isLarge(old) || isLarge(updated)) {
            return List.of("(not shown: the files of a large upload are not compared)");
        }
        var source = SourceLabel.of(deployed.labels()).map(SourceLabel::path).orElse(deployed.name());
        var listed = step.files().stream().map(FieldChange::path).collect(Collectors.toSet());
        var oldDigests = Manifest.read(old).files().stream()
                .collect(Collectors.toMap(ArchiveEntry.Regular::path, ArchiveEntry.Regular::digest));
        var changed = Manifest.read(updated).files().stream()
                .filter(file ->
                        !oldDigests.getOrDefault(file.path(), file.digest()).equals(file.digest()))
                .map(ArchiveEntry.Regular::path)
                .filter(path -> listed.contains(shownPath(source, path)))
                .toList();
        var selected = changed.subList(0, Math.min(changed.size(), MAX_FILES - compared));
        var before = contents(old, Set.copyOf(selected));
        var after = contents(updated, Set.copyOf(selected));
        var lines = new ArrayList<String>();
        for (var path : selected) {
            var shown = shownPath(source, path);
            lines.add("--- " + shown);
            lines.addAll(compare(
                    shown.substring(shown.lastIndexOf('/') + 1),
                    before.getOrDefault(path, new byte[0]),
                    after.getOrDefault(path, new byte[0])));
        }
        if (selected.size() < changed.size()) {
            lines.add(BEYOND_LIMIT);
        }
        return List.copyOf(lines);
    }

    private List<String> compare(String fileName, byte[] before, byte[] after) {
        compared++;
        return FileDiff.between(fileName, before, after, secrets);
    }

    private static String shownPath(String source, String path) {
        return source + path.substring(ArchiveEntry.ROOT.length());
    }

    private static boolean isLarge(byte[] archive) throws InvalidArchive {
        return StoredArchive.read(Manifest.read(archive), archive).isPresent();
    }

    /** Reads just enough of each file to tell that it is too large. */
    private static Map<String, byte[]> contents(byte[] archive, Set<String> paths) throws InvalidArchive, IOException {
        var contents = new TreeMap<String, byte[]>();
        ArchiveCodec.unpack(archive, (entry, content) -> {
            if (paths.contains(entry.path())) {
                contents.put(entry.path(), content.readNBytes(FileDiff.MAX_BYTES + 1));
            }
        });
        return contents;
    }
}
