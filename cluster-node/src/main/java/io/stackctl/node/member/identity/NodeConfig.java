package io.stackctl.node.member.identity;

import io.stackctl.node.metrics.MetricsAddress;
import io.stackctl.wire.PastedSecrets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The daemon's configuration, from its command line and environment.
 *
 * @param dataDirectory holds the node's identity, Raft log and snapshots; survives reboots
 * @param runDirectory holds the local sockets; the tmpfs for secret files is next to it; empty after a reboot
 * @param socket where the CLI and this node's agent reach the daemon
 * @param credentials the directory in which a supervisor passes secrets to the daemon; systemd's CREDENTIALS_DIRECTORY
 * @param engine the engine's address, such as {@code unix:///var/run/docker.sock}
 * @param metrics the metrics address; empty if disabled
 * @param dockerApi the address for remote Docker API clients; empty if disabled
 * @param safeMode as the leader, this manager serves reads, backups and removals, and reconciles nothing
 */
public record NodeConfig(
        Path dataDirectory,
        Path runDirectory,
        Path socket,
        String engine,
        Optional<Path> credentials,
        Optional<MetricsAddress> metrics,
        Optional<DockerApiAddress> dockerApi,
        boolean safeMode) {

    /** Outside the run directory, which tasks can mount. Also empty after a reboot. */
    public Path privateRunDirectory() {
        return Path.of(runDirectory.toAbsolutePath().normalize() + "-private");
    }

    public Path leaseGuardDirectory() {
        return privateRunDirectory().resolve("leases");
    }

    /** Where the daemon serves the Docker Engine API. */
    public Path dockerSocket() {
        return runDirectory.resolve("docker.sock");
    }

    private static final String CREDENTIALS = "CREDENTIALS_DIRECTORY";
    private static final String DEFAULT_DATA_DIRECTORY = "/var/lib/stackctl";
    private static final String DEFAULT_RUN_DIRECTORY = "/run/stackctl";
    private static final String DEFAULT_ENGINE = "unix:///var/run/docker.sock";
    private static final String UNIX = "unix://";

    /** The result of parsing the arguments. */
    public sealed interface Parsed {
        record Valid(NodeConfig config) implements Parsed {}

        /** The message states the error and what is allowed. */
        record Invalid(String message) implements Parsed {}

        record Help() implements Parsed {}
    }

    public static final String USAGE = """
            Usage: stackd [--data-dir DIR] [--run-dir DIR] [--host unix://PATH] [--docker-host ADDRESS]
                          [--metrics-addr [HOST:]PORT]
                          [--docker-listen [ADDRESS:]PORT [--docker-name NAME,...]] [--safe-mode]
                          [--keep-dns COMMAND...]

            The stackctl daemon. Runs on every node, usually started by `stackctl swarm init` or by its systemd unit.

              --data-dir DIR         Directory for the node's identity, Raft log and snapshots (default /var/lib/stackctl)
              --run-dir DIR          Directory for the sockets (default /run/stackctl); secret files go in DIR-private
              --host unix://PATH     Local socket for the CLI (default RUN_DIR/stackctl.sock)
              --docker-host ADDRESS  Address of the local Docker Engine (default unix:///var/run/docker.sock)
              --metrics-addr [HOST:]PORT
                                     Serve Prometheus metrics, /healthz and /readyz; on localhost only unless HOST
                                     is given (default: disabled)
              --docker-listen [ADDRESS:]PORT
                                     On a manager, serve the Docker API over mutual TLS. Create client certificates
                                     with stackctl swarm client create (default: disabled; Docker uses port 2376)
              --docker-name NAME,... Additional hostnames and IP addresses that Docker API clients use for this host
              --safe-mode
                                     On a manager, serve only reads, backups and rm, and do not reconcile. Containers
                                     keep running. Use this to recover from a bug that stops the managers
              --keep-dns COMMAND...  Instead of starting a daemon, serve container DNS while COMMAND restarts the
                                     running one, as in: stackd --keep-dns sv restart stackd

            A locked manager reads its unlock key from $CREDENTIALS_DIRECTORY/stackctl-unlock-key, which systemd provides.
            """;

    /** Parses the process arguments. Accepts both {@code --name value} and {@code --name=value}. */
    public static Parsed parse(String[] arguments, Map<String, String> environment) {
        // The settings appear in logs, errors and file names.
        var settings = Arrays.stream(arguments).map(PastedSecrets::withoutLogin).toArray(String[]::new);
        for (int index = 0; index < settings.length; index++) {
            if (PastedSecrets.containsSecret(settings[index])) {
                return new Parsed.Invalid("argument " + (index + 1)
                        + " contains a key, token or password, but must be a path, address or name; see stackd --help");
            }
        }
        return parseOptions(settings, environment);
    }

    private static Parsed parseOptions(String[] arguments, Map<String, String> environment) {
        var data = Optional.<String>empty();
        var run = Optional.<String>empty();
        var host = Optional.<String>empty();
        var engine = Optional.<String>empty();
        var metrics = Optional.<String>empty();
        var listen = Optional.<String>empty();
        var names = Optional.<String>empty();
        boolean safeMode = false;
        for (int index = 0; index < arguments.length; index++) {
            var name = arguments[index];
            Optional<String> value = Optional.empty();
            int equals = name.indexOf('=');
            if (equals > 0) {
                value = Optional.of(name.substring(equals + 1));
                name = name.substring(0, equals);
            } else if (index + 1 < arguments.length) {
                value = Optional.of(arguments[index + 1]);
            }
            if (name.equals("--help") || name.equals("-h")) {
                return new Parsed.Help();
            }
            if (name.equals("--safe-mode")) {
                if (equals > 0) {
                    return new Parsed.Invalid("option --safe-mode takes no value; see stackd --help");
                }
                safeMode = true;
                continue;
            }
            if (value.isEmpty() || value.get().isEmpty()) {
                return new Parsed.Invalid("option " + name + " needs a value; see stackd --help");
            }
            switch (name) {
                case "--data-dir" -> data = value;
                case "--run-dir" -> run = value;
                case "--host" -> host = value;
                case "--docker-host" -> engine = value;
                case "--metrics-addr" -> metrics = value;
                case "--docker-listen" -> listen = value;
                case "--docker-name" -> names = value;
                default -> {
                    return new Parsed.Invalid("unknown option " + name + "; see stackd --help");
                }
            }
            index += equals > 0 ? 0 : 1;
        }
        var hostnames = names.map(text -> List.of(text.split(",", -1))).orElse(List.of());
        if (listen.isEmpty() && names.isPresent()) {
            return new Parsed.Invalid("--docker-name needs --docker-listen; see stackd --help");
        }
        var invalidName = hostnames.stream()
                .filter(name -> !DockerApiAddress.isName(name))
                .findFirst();
        if (invalidName.isPresent()) {
            return new Parsed.Invalid(
                    "--docker-name takes hostnames or IP addresses of this host, not " + invalidName.get());
        }
        var dockerApi = listen.flatMap(address -> DockerApiAddress.parse(address, hostnames));
        if (listen.isPresent() && dockerApi.isEmpty()) {
            return new Parsed.Invalid("--docker-listen takes PORT or ADDRESS:PORT, not " + listen.get());
        }
        return config(
                data,
                run,
                host,
                engine,
                metrics,
                Optional.ofNullable(environment.get(CREDENTIALS))
                        .filter(directory -> !PastedSecrets.containsSecret(directory))
                        .map(Path::of),
                dockerApi,
                safeMode);
    }

    private static Parsed config(
            Optional<String> data,
            Optional<String> run,
            Optional<String> host,
            Optional<String> engine,
            Optional<String> metrics,
            Optional<Path> credentials,
            Optional<DockerApiAddress> dockerApi,
            boolean safeMode) {
        var runDirectory = Path.of(run.orElse(DEFAULT_RUN_DIRECTORY)).toAbsolutePath();
        if (host.isPresent() && !host.get().startsWith(UNIX)) {
            return new Parsed.Invalid("--host takes unix://PATH, not " + host.get());
        }
        var metricsAddress = metrics.flatMap(MetricsAddress::parse);
        if (metrics.isPresent() && metricsAddress.isEmpty()) {
            return new Parsed.Invalid("--metrics-addr takes PORT or HOST:PORT, not " + metrics.get());
        }
        var socket = host.map(address -> Path.of(address.substring(UNIX.length())))
                .orElse(runDirectory.resolve("stackctl.sock"));
        return new Parsed.Valid(new NodeConfig(
                Path.of(data.orElse(DEFAULT_DATA_DIRECTORY)).toAbsolutePath(),
                runDirectory,
                socket.toAbsolutePath(),
                engine.orElse(DEFAULT_ENGINE),
                credentials,
                metricsAddress,
                dockerApi,
                safeMode));
    }
}
