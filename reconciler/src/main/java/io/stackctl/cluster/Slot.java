package io.stackctl.cluster;

/** The position that a task fills: the nth replica, or a global service's task on one node. */
public sealed interface Slot extends Comparable<Slot> {
    /** Numbered from 1. */
    record Replica(int number) implements Slot {
        public Replica {
            if (number < 1) {
                throw new IllegalArgumentException("replicas are numbered from 1: " + number);
            }
        }
    }

    record OnNode(NodeId node) implements Slot {}

    @Override
    default int compareTo(Slot other) {
        // Every tick sorts slots, and a pattern switch is slow until the JIT's optimizing compiler has compiled it.
        if (this instanceof Replica(int own)) {
            return other instanceof Replica(int number) ? Integer.compare(own, number) : -1;
        }
        return other instanceof OnNode(NodeId node) ? ((OnNode) this).node().compareTo(node) : 1;
    }

    /** The part of a task's name after the service name: {@code 2} in {@code web.2}. */
    default String suffix() {
        return switch (this) {
            case Replica(int number) -> Integer.toString(number);
            case OnNode(var node) -> node.value();
        };
    }
}
