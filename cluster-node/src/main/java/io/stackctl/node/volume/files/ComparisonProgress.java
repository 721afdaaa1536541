package io.stackctl.node.volume.files;

import java.io.IOException;

/** Called for each file and block that a comparison reads. Throws to abort the comparison. */
public interface ComparisonProgress {
    ComparisonProgress IGNORED = () -> {};

    void advanced() throws IOException;
}
