package io.stackctl.node.docker.mount;

import io.stackctl.cluster.TaskKey;
import io.stackctl.view.AssignedFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** A task's own copy of an uploaded project file or directory, including the task's changes. */
public record WritableCopy(TaskKey task, AssignedFile file, Path content) {
    /** Whether the task's changes have been copied to a volume. */
    public boolean isImported() {
        return Files.exists(marker());
    }

    public void markImported() throws IOException {
        Files.write(marker(), new byte[0]);
    }

    private Path marker() {
        return content.resolveSibling("imported");
    }
}
