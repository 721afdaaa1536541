package io.stackctl.node.docker;

/**
 * One line of the engine's output during a pull.
 *
 * @param id a layer's ID; in other lines, a tag or empty
 * @param status such as {@code Downloading}
 * @param current the bytes downloaded or extracted so far, or 0
 * @param total the layer's size in bytes, or 0
 */
public record PullEvent(String id, String status, long current, long total) {}
