package io.stackctl.node.backup.agent;

import java.io.IOException;

/** No consistent local copy can be made, for lack of space or time, or because the files keep changing. */
final class CopyFailure extends IOException {
    private static final long serialVersionUID = 1;

    CopyFailure(String message) {
        super(message);
    }
}
