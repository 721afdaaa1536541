package io.stackctl.cli.client.connection;

import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Pattern;

/** The address of a daemon. */
public sealed interface HostAddress {
    HostAddress DEFAULT = new Unix(Path.of("/run/stackctl/stackctl.sock"));

    /** A Unix socket on this host. */
    record Unix(Path socket) implements HostAddress {
        static final String SCHEME = "unix://";

        @Override
        public String toString() {
            return SCHEME + socket;
        }
    }

    /**
     * A remote host, reached with the system's ssh. {@code destination} is HOST or USER@HOST; an empty {@code port}
     * selects ssh's default.
     */
    record Ssh(String destination, Optional<Integer> port) implements HostAddress {
        /** Rejects a host or user that starts with a hyphen, which ssh would parse as an option. */
        private static final Pattern PATTERN = Pattern.compile(
                "ssh://((?:[A-Za-z0-9_.][A-Za-z0-9_.-]*@)?(?:[A-Za-z0-9_.][A-Za-z0-9_.-]*))(?::(\\d{1,5}))?/?");

        private static final int MAX_PORT = 65_535;

        /** Returns the destination without the user. */
        public String host() {
            return destination.substring(destination.indexOf('@') + 1);
        }

        public static Optional<HostAddress> parse(String text) {
            var matcher = PATTERN.matcher(text);
            if (!matcher.matches()) {
                return Optional.empty();
            }
            var port = Optional.ofNullable(matcher.group(2)).map(Integer::parseInt);
            boolean valid = port.map(number -> number > 0 && number <= MAX_PORT).orElse(true);
            return valid ? Optional.of(new Ssh(matcher.group(1), port)) : Optional.empty();
        }

        @Override
        public String toString() {
            return "ssh://" + destination + port.map(number -> ":" + number).orElse("");
        }
    }

    /**
     * A manager's TCP port.
     *
     * @param host an IP address or hostname, without brackets
     * @param certificate the client certificate file; empty until one is specified
     * @param managersFile the file that lists the other managers' addresses; empty unless the address comes from a CLI
     *     context
     * @param certificatePem the client certificate and its key, if the environment provides them instead of a file
     */
    record Tcp(
            String host,
            int port,
            Optional<Path> certificate,
            Optional<Path> managersFile,
            Optional<String> certificatePem)
            implements HostAddress {
        /** Docker's default port for cluster management traffic. */
        static final int DEFAULT_PORT = 2377;

        private static final Pattern PATTERN =
                Pattern.compile("tcp://(?:\\[([0-9A-Fa-f:.%]+)]|([A-Za-z0-9_.-]+))(?::(\\d{1,5}))?/?");
        private static final int MAX_PORT = 65_535;

        public static Optional<HostAddress> parse(String text) {
            var matcher = PATTERN.matcher(text);
            if (!matcher.matches()) {
                return Optional.empty();
            }
            int port = matcher.group(3) == null ? DEFAULT_PORT : Integer.parseInt(matcher.group(3));
            var host = matcher.group(1) == null ? matcher.group(2) : matcher.group(1);
            return port > 0 && port <= MAX_PORT
                    ? Optional.of(new Tcp(host, port, Optional.empty(), Optional.empty()))
                    : Optional.empty();
        }

        public Tcp(String host, int port, Optional<Path> certificate, Optional<Path> managersFile) {
            this(host, port, certificate, managersFile, Optional.empty());
        }

        public Tcp withCertificatePem(String pem) {
            return new Tcp(host, port, Optional.empty(), managersFile, Optional.of(pem));
        }

        public Tcp withCertificate(Path file) {
            return new Tcp(host, port, Optional.of(file), managersFile);
        }

        public Tcp withManagersFile(Path file) {
            return new Tcp(host, port, certificate, Optional.of(file), certificatePem);
        }

        /** Returns the address of another manager of the same cluster. */
        public Tcp withAddress(String otherHost, int otherPort) {
            return new Tcp(otherHost, otherPort, certificate, managersFile, certificatePem);
        }

        /** Returns the address without the certificate, in the form that {@link #parse} accepts. */
        @Override
        public String toString() {
            return "tcp://" + (host.contains(":") ? "[" + host + "]" : host) + ":" + port;
        }
    }

    /**
     * Parses {@code unix:///path}, an absolute path, {@code ssh://[USER@]HOST[:PORT]} or {@code tcp://HOST[:PORT]}.
     * Returns empty for anything else.
     */
    static Optional<HostAddress> parse(String text) {
        var path = text.startsWith(Unix.SCHEME) ? text.substring(Unix.SCHEME.length()) : text;
        return path.startsWith("/")
                ? Optional.of(new Unix(Path.of(path)))
                : Ssh.parse(text).or(() -> Tcp.parse(text));
    }
}
