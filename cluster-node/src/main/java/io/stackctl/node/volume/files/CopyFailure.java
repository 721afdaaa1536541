package io.stackctl.node.volume.files;

import java.io.IOException;

/** No consistent local copy can be made, for lack of space or time, or because the files keep changing. */
public class CopyFailure extends IOException {
    private static final long serialVersionUID = 1;

    public CopyFailure(String message) {
        super(message);
    }
}
