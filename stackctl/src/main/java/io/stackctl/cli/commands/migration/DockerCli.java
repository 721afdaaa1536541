package io.stackctl.cli.commands.migration;

import io.stackctl.cli.framework.CommandException;
import io.stackctl.wire.process.Program;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Runs the docker CLI, which supports every way to reach a swarm: sockets, ssh, TLS and contexts. */
final class DockerCli {
    private final List<String> connectionFlags;
    private final Map<String, String> environment;

    /** {@code swarm} is an address such as {@code unix:///var/run/docker.sock}, or the name of a Docker context. */
    DockerCli(String swarm, Map<String, String> environment) {
        this.connectionFlags = List.of(swarm.contains("://") ? "--host" : "--context", swarm);
        this.environment = environment;
    }

    String text(String... arguments) throws CommandException, InterruptedException {
        return new String(bytes(List.of(arguments)), StandardCharsets.UTF_8).strip();
    }

    List<String> lines(String... arguments) throws CommandException, InterruptedException {
        return text(arguments).lines().filter(line -> !line.isBlank()).toList();
    }

    JsonNode json(String... arguments) throws CommandException, InterruptedException {
        try {
            return JsonMapper.shared().readTree(bytes(List.of(arguments)));
        } catch (JacksonException e) {
            throw CommandException.error(
                    "docker " + arguments[0] + " did not return valid JSON: " + e.getOriginalMessage());
        }
    }

    /** Inspects all objects of a kind. {@code filters} are extra arguments for {@code ls}. */
    List<JsonNode> inspectAll(String kind, String... filters) throws CommandException, InterruptedException {
        var ids = lines(Stream.concat(Stream.of(kind, "ls", "--quiet"), Stream.of(filters))
                .toArray(String[]::new));
        var objects = new ArrayList<JsonNode>();
        for (int from = 0; from < ids.size(); from += Limits.INSPECT_BATCH_SIZE) {
            var batch = ids.subList(from, Math.min(from + Limits.INSPECT_BATCH_SIZE, ids.size()));
            json(Stream.concat(Stream.of(kind, "inspect"), batch.stream()).toArray(String[]::new))
                    .forEach(objects::add);
        }
        return List.copyOf(objects);
    }

    /** Runs docker and returns its standard output, which is kept only in memory. */
    byte[] bytes(List<String> arguments) throws CommandException, InterruptedException {
        var command = new ArrayList<>(List.of("docker"));
        command.addAll(connectionFlags);
        command.addAll(arguments);
        var builder = new Program(command);
        builder.environment().putAll(environment);
        // Docker rejects these variables in combination with --host or --context.
        builder.environment().keySet().removeAll(List.of("DOCKER_HOST", "DOCKER_CONTEXT"));
        var name = "docker " + String.join(" ", arguments.subList(0, Math.min(2, arguments.size())));
        Program.Result result;
        try {
            result = builder.run(Limits.COMMAND_TIMEOUT, Limits.MAX_OUTPUT_BYTES);
        } catch (IOException missing) {
            throw CommandException.error(
                    "cannot run docker, which is needed to reach the old swarm: install the Docker CLI on this host");
        } catch (TimeoutException timeout) {
            throw CommandException.error(name + ": no response within " + Limits.COMMAND_TIMEOUT.toSeconds() + " s");
        }
        if (result.code() != 0) {
            throw CommandException.error(name + ": " + result.errors().strip());
        }
        try {
            return result.output().bytes();
        } catch (IOException truncated) {
            throw CommandException.error(name + ": " + truncated.getMessage());
        }
    }
}
