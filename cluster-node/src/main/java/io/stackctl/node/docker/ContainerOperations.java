package io.stackctl.node.docker;

import java.util.Optional;

/** Client operations on one container: exec, attach, file copy and stats. */
public interface ContainerOperations {
    /** The type of a file. */
    enum Kind {
        FILE,
        DIRECTORY
    }

    /** Starts a command in the running container. */
    ContainerCommand exec(ContainerCommand.ExecConfig config) throws RuntimeFailure;

    /** Attaches to the main process, without its earlier output. {@code input} also attaches stdin. */
    ContainerCommand attach(boolean input) throws RuntimeFailure;

    /** Attaches to the main process of a container that has yet to start. The end of the input closes its stdin. */
    ContainerCommand attachBeforeStart(boolean input) throws RuntimeFailure;

    /** Sends a signal, such as {@code INT}, to the main process. */
    void signal(String name) throws RuntimeFailure;

    /** Returns the type of the file at a path, following symbolic links; empty if it does not exist. */
    Optional<Kind> fileKind(String path) throws RuntimeFailure;

    /** Streams the file or directory at a path as a tar archive. */
    ContainerCommand getArchive(String path) throws RuntimeFailure;

    /** Extracts the tar archive written to the result into an existing directory. */
    ContainerCommand putArchive(String directory) throws RuntimeFailure;

    /** Returns the running container's current resource usage. */
    ContainerUsage usage() throws RuntimeFailure;
}
