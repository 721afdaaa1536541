package io.stackctl.node.volume.sync;

import io.stackctl.node.volume.files.CopyFailure;

/** The receiving node has no room for a copy. */
public final class TargetFull extends CopyFailure {
    private static final long serialVersionUID = 1;

    TargetFull(String message) {
        super(message);
    }
}
