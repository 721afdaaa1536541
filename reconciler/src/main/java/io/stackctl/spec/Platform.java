package io.stackctl.spec;

/** The operating system and architecture of an image or a node. In a requirement, an empty field matches anything. */
public record Platform(String os, String architecture) {}
