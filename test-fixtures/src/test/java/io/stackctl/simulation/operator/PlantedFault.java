package io.stackctl.simulation.operator;

import io.stackctl.simulation.engine.Images;
import java.util.regex.Pattern;

/** What is wrong with a release. Where a fault has a number, such as an exit code, that differs for each version. */
enum PlantedFault {
    NONE,
    CRASH,
    OUT_OF_MEMORY,
    BAD_HEALTH_CHECK,
    MISSING_IMAGE,
    PORT_TYPO,
    LOOPBACK_LISTENER,
    FAILED_MIGRATION,
    IMPOSSIBLE_CONSTRAINT;

    static int exitCode(int version) {
        return 40 + version;
    }

    static int mistypedPort(int version) {
        return 8000 + version;
    }

    /** How the service's own program behaves, in the terms of {@link Images}. */
    String behavior(int version) {
        return switch (this) {
            case NONE, PORT_TYPO, FAILED_MIGRATION, IMPOSSIBLE_CONSTRAINT -> "good";
            case CRASH -> Images.EXITS_WITH + exitCode(version);
            case OUT_OF_MEMORY -> Images.OUT_OF_MEMORY;
            case BAD_HEALTH_CHECK -> Images.FAILS_CHECK;
            case MISSING_IMAGE -> Images.NOT_IN_REGISTRY;
            case LOOPBACK_LISTENER -> Images.LISTENS_ON + Images.LOOPBACK + 80;
        };
    }

    /** Whether the text has the words by which a user recognizes this fault. */
    boolean isNamedIn(String text, int version) {
        String words = switch (this) {
            case NONE -> "(?!)";
            case CRASH, FAILED_MIGRATION -> "(exited with code|exit) \\(?" + exitCode(version) + "\\b";
            case OUT_OF_MEMORY -> "out of memory";
            case BAD_HEALTH_CHECK -> "health check|unhealthy";
            case MISSING_IMAGE -> "No such image";
            case PORT_TYPO -> "\\b" + mistypedPort(version) + "\\b";
            case LOOPBACK_LISTENER -> "loopback|127\\.0\\.0\\.1";
            case IMPOSSIBLE_CONSTRAINT -> "constraint";
        };
        return Pattern.compile(words).matcher(text).find();
    }

    /** Such a fault fails a release only if the evidence is conclusive, which {@link ListenerGuarantees} judges. */
    boolean concernsPorts() {
        return this == PORT_TYPO || this == LOOPBACK_LISTENER;
    }

    /** Whether a program starts and then fails, so that its log is the place to look. */
    boolean leavesLog() {
        return this == CRASH || this == OUT_OF_MEMORY || this == BAD_HEALTH_CHECK || this == FAILED_MIGRATION;
    }
}
