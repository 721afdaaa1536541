package io.stackctl.node.docker;

/** An event of the engine. Events can be lost, so the agent inspects the engine's state after each one. */
public sealed interface EngineEvent {
    /** {@code task} is empty for a container that is not a task's. */
    record OfContainer(String task, String action) implements EngineEvent {}

    /** A client told the container with this ID to terminate, as {@code docker stop} does. Precedes the exit event. */
    record Terminating(String container) implements EngineEvent {}

    /** An image name may now refer to another image. */
    record OfImage() implements EngineEvent {}

    /** The container with this ID left a network. The engine also reports this when a container stops. */
    record Disconnected(String container) implements EngineEvent {}

    /** {@code name} is the network's name in the engine. */
    record NetworkRemoved(String name) implements EngineEvent {}
}
