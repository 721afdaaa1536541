package io.stackctl.cluster;

/**
 * Something that needs a person's attention.
 *
 * @param kind the type of problem, such as {@code node-down}; a string rather than an enum, so that a new kind needs no
 *     new log format
 * @param key identifies the problem for as long as it lasts
 * @param occurrence changes when the problem happens again before it has ended, as when a second deploy fails
 * @param subject the name of the stack, service or node
 * @param stack the name of the subject's stack; empty if it has none
 */
public record ClusterProblem(String kind, String key, long occurrence, String subject, String stack, String message) {}
