package io.stackctl.cli.binds;

import io.stackctl.cli.listing.Sizes;
import io.stackctl.compose.model.Mount;
import io.stackctl.template.TerminalText;
import java.util.stream.Collectors;

/** Describes the outcome of a bind in one line of the plan. */
final class BindListing {
    private static final int NAMED = 3;

    private BindListing() {}

    static String line(String service, Mount mount, BindSource source, Outcome outcome, BindNames names) {
        var text = switch (outcome) {
            case Outcome.Upload(var tree) -> upload(tree, mount.readOnly());
            case Outcome.Volume(var reason) -> "volume " + names.volume(source) + " (" + reason + ")";
            case Outcome.NodeDirectory() -> "data directory on the node, created if missing; tasks stay with it";
            case Outcome.NodePath _ -> "path on the node";
        };
        return TerminalText.singleLine("Bind " + source.name() + " -> " + service + ":" + mount.target() + ": " + text);
    }

    private static String upload(BoundTree tree, boolean readOnly) {
        int count = tree.files().size();
        var ignored = tree.ignored();
        return "uploaded (" + count + (count == 1 ? " file, " : " files, ") + Sizes.binary(tree.bytes(), 1) + ")"
                + (readOnly ? "" : "; each task writes to its own copy, which is lost when the task is replaced")
                + (ignored.isEmpty()
                        ? ""
                        : "; ignored by git and left out: "
                                + ignored.stream().limit(NAMED).collect(Collectors.joining(", ")))
                + (ignored.size() > NAMED ? " and " + (ignored.size() - NAMED) + " more" : "");
    }
}
