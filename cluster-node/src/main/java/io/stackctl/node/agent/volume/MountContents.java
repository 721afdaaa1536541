package io.stackctl.node.agent.volume;

/** What the files behind a mount are. */
public enum MountContents {
    /** There are none, or only a project's empty files and placeholders. */
    EMPTY,
    /** Those of the image or the project, unchanged. */
    ORIGINAL,
    /** Data. */
    WRITTEN
}
