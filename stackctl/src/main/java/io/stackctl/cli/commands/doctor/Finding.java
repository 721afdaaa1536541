package io.stackctl.cli.commands.doctor;

import java.util.List;
import java.util.Optional;

/**
 * The result of one check.
 *
 * @param check the short name of the check
 * @param text what the check found
 * @param remedy how to fix the problem; empty if the check passed
 * @param isolatedNode the node that this problem can cut off from the others
 * @param unreachableNodes the nodes whose isolation would explain this problem
 */
public record Finding(
        Level level,
        String check,
        String text,
        String remedy,
        Optional<String> isolatedNode,
        List<String> unreachableNodes) {
    public Finding(Level level, String check, String text, String remedy) {
        this(level, check, text, remedy, Optional.empty(), List.of());
    }

    /** The severity of a finding. */
    public enum Level {
        OK,
        /** Works now, but may fail later. */
        WARN,
        /** Does not work. */
        FAIL
    }

    /**
     * The display name of the check. The values of {@link #check} cannot change because scripts depend on them, so
     * unclear ones are translated here.
     */
    String title() {
        return check.equals("ways") ? "manager connectivity" : check.replaceFirst("^way ", "connection from ");
    }

    Finding isolating(String node) {
        return new Finding(level, check, text, remedy, Optional.of(node), unreachableNodes);
    }

    Finding withUnreachable(String... nodes) {
        return new Finding(level, check, text, remedy, isolatedNode, List.of(nodes));
    }

    boolean explains(Finding other) {
        return isolatedNode.filter(other.unreachableNodes::contains).isPresent();
    }

    public static Finding ok(String check, String text) {
        return new Finding(Level.OK, check, text, "");
    }

    public static Finding warn(String check, String text, String remedy) {
        return new Finding(Level.WARN, check, text, remedy);
    }

    public static Finding fail(String check, String text, String remedy) {
        return new Finding(Level.FAIL, check, text, remedy);
    }
}
