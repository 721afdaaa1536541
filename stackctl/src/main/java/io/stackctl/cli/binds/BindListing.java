package io.stackctl.cli.binds;

import io.stackctl.cli.binds.BindResolver.Resolved;
import io.stackctl.compose.model.Mount;
import io.stackctl.template.TerminalText;
import io.stackctl.text.ByteSizes;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Describes how a bind mount is deployed, as one line of the deploy plan. */
final class BindListing {
    private static final int MAX_LISTED = 3;
    private static final String CARRIED_OVER_WRITES_NOTE =
            "; the writes of current tasks are carried over on the volume's node, and lost on other nodes";
    private static final String SPREAD_NOTE =
            "; tasks on different nodes have separate copies (`x-bind: sync` keeps them with one)";

    private BindListing() {}

    /** {@code replacesWritableCopies} is true if each current task has its own writable copy of the uploaded files. */
    static String line(
            String service,
            Mount mount,
            Resolved bind,
            BindNames names,
            boolean replacesWritableCopies,
            boolean spreads,
            Function<Outcome.Volume.Reason, String> wording) {
        String remedy = bind.source().origin() == BindSource.Origin.ABSOLUTE ? "" : " (`x-bind: sync` keeps writes)";
        var text = switch (bind.outcome()) {
            case Outcome.Upload(var tree) ->
                upload(
                        tree,
                        mount.readOnly()
                                ? ""
                                : "; each task writes to its own copy, which is lost when the task is replaced"
                                        + remedy);
            case Outcome.Volume(var reason, var files) ->
                bind.subpath().map(path -> path + " in ").orElse("") + "volume " + names.volume(bind.volumeRoot())
                        + " ("
                        + wording.apply(reason) + ")"
                        + files.map(tree -> tree.isEmptyFile() ? "; no content is sent" : "; " + upload(tree, ""))
                                .orElse("")
                        + (spreads ? SPREAD_NOTE : "")
                        + (replacesWritableCopies && !spreads ? CARRIED_OVER_WRITES_NOTE : "");
            case Outcome.NodeDirectory() -> "data directory on the node, created if missing; tasks stay with it";
            case Outcome.NodePath _ -> "path on the node";
        };
        return TerminalText.singleLine(
                "Bind " + bind.source().name() + " -> " + service + ":" + mount.target() + ": " + text);
    }

    /** Whether the line tells of writes that are lost or files that are left out, which every deploy must repeat. */
    static boolean hasCaveat(Mount mount, Resolved bind) {
        return bind.outcome() instanceof Outcome.Upload(var tree)
                ? !mount.readOnly() || !tree.ignored().isEmpty()
                : bind.syncedFiles().filter(files -> !files.ignored().isEmpty()).isPresent();
    }

    private static String upload(BoundTree tree, String note) {
        int count = tree.fileCount();
        var ignored = tree.ignored();
        return "uploaded (" + count + (count == 1 ? " file, " : " files, ") + ByteSizes.rounded(tree.bytes(), 1) + ")"
                + note
                + (ignored.isEmpty()
                        ? ""
                        : "; ignored by git and left out: "
                                + ignored.stream().limit(MAX_LISTED).collect(Collectors.joining(", ")))
                + (ignored.size() > MAX_LISTED ? " and " + (ignored.size() - MAX_LISTED) + " more" : "");
    }
}
