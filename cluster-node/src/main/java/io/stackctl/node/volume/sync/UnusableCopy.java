package io.stackctl.node.volume.sync;

import java.io.IOException;
import java.util.List;

/** A copy that the cluster has recorded is missing or damaged. */
public final class UnusableCopy extends IOException {
    private static final long serialVersionUID = 1;

    UnusableCopy(String message) {
        super(message);
    }

    /** Reads only the seals. An installation checks the files. */
    public static void throwIfMissing(SyncStore store, List<String> volumes, String id) throws IOException {
        for (String volume : volumes) {
            if (store.find(volume, id).isEmpty()) {
                throw new UnusableCopy("the standby of volume " + volume + " is missing from " + store.root());
            }
        }
    }
}
