package io.stackctl.node.docker.mount;

import java.io.IOException;
import java.nio.file.Path;

/** Mounts an in-memory file system, whose contents never reach a disk. */
public interface MemoryMount {
    /** Returns whether an in-memory file system is mounted exactly at this directory. */
    boolean mounted(Path directory) throws IOException;

    /** Mounts a file system at an existing directory, accessible only to root. */
    void mount(Path directory) throws IOException;

    /** Unmounts the file system and discards its contents. */
    void unmount(Path directory) throws IOException;
}
