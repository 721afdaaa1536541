package io.stackctl.benchmark;

import io.stackctl.fixtures.Await;
import io.stackctl.fixtures.FreePorts;
import io.stackctl.fixtures.engine.TestEngine;
import io.stackctl.fixtures.engine.TestImages;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** One Nomad agent, both server and client, with its state on disk. The system property {@code nomad} names the program. */
final class NomadOrchestrator implements Orchestrator, AutoCloseable {
    private static final Duration LIMIT = Duration.ofMinutes(2);
    private static final String NETWORK = "nomad_default";

    private final TestEngine engine;
    private final Path job;
    private final int port = FreePorts.next();
    private final Process agent;
    private boolean hasNetwork;

    NomadOrchestrator(TestEngine engine, Path directory) throws IOException {
        this.engine = engine;
        this.job = directory.resolve("demo.hcl");
        var configuration = Files.writeString(directory.resolve("agent.hcl"), configuration(directory));
        this.agent = command("agent", "-config", configuration.toString())
                .redirectOutput(directory.resolve("agent.log").toFile())
                .start();
        Runtime.getRuntime().addShutdownHook(new Thread(agent::destroyForcibly));
        Await.until("Nomad is ready; its log is in " + directory, LIMIT, this::isReady);
    }

    /** By default, the agent would contact cloud metadata services, Consul, Vault and an update server. */
    private String configuration(Path directory) {
        return """
            data_dir = "%s"
            bind_addr = "127.0.0.1"
            disable_update_check = true
            ports {
              http = %d
              rpc = %d
              serf = %d
            }
            advertise {
              http = "127.0.0.1"
              rpc = "127.0.0.1"
              serf = "127.0.0.1"
            }
            consul {
              auto_advertise = false
              server_auto_join = false
              client_auto_join = false
            }
            server {
              enabled = true
              bootstrap_expect = 1
            }
            client {
              enabled = true
              network_interface = "lo"
              gc_max_allocs = 1000
              options = {
                "driver.allowlist" = "docker"
                "fingerprint.denylist" = "env_aws,env_gce,env_azure,env_digitalocean,consul,vault"
              }
            }
            plugin "docker" {
              config {
                endpoint = "%s"
                gc { image = false }
              }
            }
            """.formatted(directory.resolve("data"), port, FreePorts.next(), FreePorts.next(), engine.host());
    }

    /** Like the other tools, the job leaves logs to the engine and continues an update once the new tasks run. */
    private static String job(Workload workload) {
        return """
            job "demo" {
              group "web" {
                count = %d
                update {
                  max_parallel = 2
                  health_check = "task_states"
                  min_healthy_time = "0s"
                }
                task "web" {
                  driver = "docker"
                  config {
                    image = "%s"
                    network_mode = "%s"
                  }
                  env { VERSION = "%d" }
                  logs { disabled = true }
                  resources {
                    cpu = 20
                    memory = 32
                  }
                }
              }
            }
            """.formatted(
                workload.replicas(), TestImages.IDLE, workload.ownNetwork() ? NETWORK : "bridge", workload.version());
    }

    private boolean isReady() {
        try {
            return run("node", "status").contains("ready");
        } catch (IllegalStateException notYet) {
            return false;
        }
    }

    @Override
    public String name() {
        return "Nomad";
    }

    @Override
    public void deploy(Workload workload) throws IOException {
        if (workload.ownNetwork() && !hasNetwork) {
            engine.client().createNetworkCmd().withName(NETWORK).exec();
            hasNetwork = true;
        }
        Files.writeString(job, job(workload));
        run("job", "run", job.toString());
    }

    @Override
    public void listTasks() {
        run("job", "allocs", "demo");
    }

    @Override
    public void checkFile() {
        run("job", "run", "-output", job.toString());
    }

    @Override
    public void remove() {
        run("job", "stop", "-purge", "-detach", "demo");
        Await.until(
                "Nomad's containers are gone",
                LIMIT,
                () -> engine.client()
                        .listContainersCmd()
                        .withShowAll(true)
                        .exec()
                        .isEmpty());
        if (hasNetwork) {
            engine.client().removeNetworkCmd(NETWORK).exec();
            hasNetwork = false;
        }
    }

    private ProcessBuilder command(String... arguments) {
        var command = new ArrayList<>(List.of(System.getProperty("nomad", "nomad")));
        command.addAll(List.of(arguments));
        var builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment().put("NOMAD_ADDR", "http://127.0.0.1:" + port);
        builder.environment().put("CHECKPOINT_DISABLE", "1");
        return builder;
    }

    private String run(String... arguments) {
        try {
            var process = command(arguments).start();
            var output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            if (process.onExit().join().exitValue() != 0) {
                throw new IllegalStateException("nomad " + String.join(" ", arguments) + " failed:\n" + output);
            }
            return output;
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    /** Collects the allocations first, because their directories have mounts. */
    @Override
    public void close() {
        run("system", "gc");
        agent.destroy();
        Await.until("Nomad has exited", LIMIT, () -> !agent.isAlive());
    }
}
