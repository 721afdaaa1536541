package io.stackctl.benchmark;

import io.stackctl.fixtures.engine.TestImages;
import java.io.IOException;

/** A tool that runs one service on an engine, driven through its own CLI. */
interface Orchestrator {
    /**
     * The service.
     *
     * @param version a value in its environment; another one causes a rolling update, two tasks at a time
     * @param ownNetwork whether it runs on a network of its own, with DNS, instead of the engine's default bridge
     */
    record Workload(int version, int replicas, boolean ownNetwork) {
        String composeFile() {
            return """
                version: "3.8"
                services:
                  web:
                    image: %s
                    environment: {VERSION: "%d"}
                    deploy: {replicas: %d, update_config: {parallelism: 2}}
                """.formatted(TestImages.IDLE, version, replicas)
                    + (ownNetwork ? "" : "networks: {default: {name: bridge, external: true}}\n");
        }
    }

    String name();

    /** Returns when the tool reports success. */
    void deploy(Workload workload) throws IOException;

    void listTasks() throws IOException;

    /** Reads and checks the file of the last deploy. */
    void checkFile() throws IOException;

    /** Returns when the containers and the network are gone. */
    void remove() throws IOException;
}
