package io.stackctl.cli.framework;

import io.stackctl.cli.client.call.ManagerAddressCache;
import io.stackctl.cli.client.connection.HostAddress;
import java.io.IOException;
import java.io.StringReader;
import java.io.StringWriter;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Stores the user's contexts, one file each, in the configuration directory. The {@code default} context is the local
 * daemon and has no file. Naming rules are the same as Docker's.
 */
public final class NamedContexts {
    public static final String DEFAULT = "default";
    private static final String NAME_PATTERN = "[a-zA-Z0-9][a-zA-Z0-9_.+-]+";
    private static final String SUFFIX = ".properties";
    private static final String CURRENT_FILE = "current";
    /** All specified hosts, if there are several. Version 1.0.0 reads only {@code host}, which is the first. */
    private static final String HOSTS = "hosts";

    private static final String PENDING = "pending";

    private final Path directory;

    private NamedContexts(Path directory) {
        this.directory = directory;
    }

    /** A named connection to a cluster. {@code description} may be empty. */
    public record NamedContext(String name, String description, List<HostAddress> hosts) {
        public NamedContext(String name, String description, HostAddress host) {
            this(name, description, List.of(host));
        }

        public HostAddress host() {
            return hosts.getFirst();
        }
    }

    /** Uses {@code STACKCTL_CONFIG} if it is set, otherwise the XDG configuration directory. */
    static NamedContexts of(Map<String, String> environment) {
        var configDirectory = environment.getOrDefault("STACKCTL_CONFIG", "");
        if (!configDirectory.isEmpty()) {
            return new NamedContexts(Path.of(configDirectory));
        }
        var xdgConfigHome = environment.getOrDefault("XDG_CONFIG_HOME", "");
        var home = environment.getOrDefault("HOME", "/");
        return new NamedContexts(
                (xdgConfigHome.isEmpty() ? Path.of(home, ".config") : Path.of(xdgConfigHome)).resolve("stackctl"));
    }

    public HostAddress host(String name) throws CommandException {
        return find(name).host();
    }

    public NamedContext find(String name) throws CommandException {
        if (name.equals(DEFAULT)) {
            return new NamedContext(DEFAULT, "The local daemon", HostAddress.DEFAULT);
        }
        var properties = read(name);
        var host = HostAddress.parse(properties.getProperty("host", ""))
                .orElseThrow(() -> CommandException.error(
                        file(name) + " has no valid host: remove the context and create it again"));
        var hosts = new ArrayList<>(GlobalOptions.parseHosts(properties.getProperty(HOSTS, host.toString())));
        if (!hosts.getFirst().toString().equals(host.toString())) {
            throw CommandException.error(file(name) + ": hosts must start with the value of host");
        }
        hosts.set(0, withCertificate(name, host));
        return new NamedContext(name, properties.getProperty("description", ""), List.copyOf(hosts));
    }

    /** Returns the ID of the cluster that an ssh:// context last reached. */
    public Optional<String> clusterId(String name) {
        return new ManagerAddressCache(Optional.of(managersFile(name))).get(ManagerAddressCache.Field.CLUSTER);
    }

    /** Returns every address that the context tries. */
    public List<HostAddress> managers(NamedContext context) {
        return new ManagerAddressCache(Optional.of(managersFile(context.name()))).candidates(context.hosts());
    }

    /** Makes the context accept the cluster that its host now belongs to. */
    public void forgetManagers(String name) throws CommandException {
        delete(managersFile(name));
    }

    private Properties read(String name) throws CommandException {
        check(name);
        var properties = new Properties();
        try {
            properties.load(new StringReader(Files.readString(file(name))));
        } catch (NoSuchFileException missing) {
            throw CommandException.error(
                    "context \"" + name + "\" does not exist; list contexts with stackctl context ls");
        } catch (IOException | IllegalArgumentException damaged) {
            throw CommandException.error("cannot read " + file(name) + ": " + damaged.getMessage());
        }
        return properties;
    }

    private HostAddress withCertificate(String name, HostAddress host) {
        if (!(host instanceof HostAddress.Tcp tcp)) {
            return host;
        }
        var withManagers = tcp.withManagersFile(managersFile(name));
        return Files.exists(certificateFile(name)) ? withManagers.withCertificate(certificateFile(name)) : withManagers;
    }

    /** Returns all contexts, including {@code default}, sorted by name. */
    public List<NamedContext> all() throws CommandException {
        var all = new ArrayList<NamedContext>();
        for (var name : names()) {
            all.add(find(name));
        }
        return List.copyOf(all);
    }

    private List<String> names() throws CommandException {
        var contexts = directory.resolve("contexts");
        if (!Files.isDirectory(contexts)) {
            return List.of(DEFAULT);
        }
        try (Stream<Path> files = Files.list(contexts)) {
            var names = files.map(file -> file.getFileName().toString())
                    .filter(name -> name.endsWith(SUFFIX))
                    .map(name -> name.substring(0, name.length() - SUFFIX.length()));
            return Stream.concat(Stream.of(DEFAULT), names).sorted().toList();
        } catch (IOException failure) {
            throw CommandException.error("cannot read " + contexts + ": " + FileErrors.reason(failure));
        }
    }

    public boolean exists(String name) {
        return name.equals(DEFAULT) || Files.exists(file(name));
    }

    /** Fails if the name is invalid or taken, or if the context limit has been reached. */
    public void checkAvailable(String name) throws CommandException {
        check(name);
        if (exists(name)) {
            throw CommandException.error("context \"" + name + "\" already exists");
        }
        if (names().size() >= Limits.MAX_CONTEXTS) {
            throw CommandException.error("the limit of " + Limits.MAX_CONTEXTS
                    + " contexts has been reached; remove some with stackctl context rm");
        }
    }

    /** {@code certificate} is the PEM text of a client certificate and its key, for a host that needs one. */
    public void create(NamedContext context, Optional<String> certificate) throws CommandException {
        checkAvailable(context.name());
        put(context, certificate, /* pending= */ false);
    }

    /**
     * Replaces the context of the same name. Without a new certificate, the existing one is kept if the host needs it.
     */
    public void replace(NamedContext context, Optional<String> certificate) throws CommandException {
        find(context.name());
        put(context, certificate, /* pending= */ false);
    }

    /** Creates a context whose cluster does not exist yet. It is pending until it is replaced. */
    public void createPending(NamedContext context) throws CommandException {
        checkAvailable(context.name());
        put(context, Optional.empty(), /* pending= */ true);
    }

    public boolean isPending(String name) throws CommandException {
        return read(name).containsKey(PENDING);
    }

    private void put(NamedContext context, Optional<String> certificate, boolean pending) throws CommandException {
        if (certificate.isPresent()) {
            // Write the certificate first, so that the context never exists without it.
            write(certificateFile(context.name()), certificate.get());
        } else if (!(context.host() instanceof HostAddress.Tcp)) {
            delete(certificateFile(context.name()));
        }
        if (!exists(context.name())
                || !host(context.name()).toString().equals(context.host().toString())) {
            // The new host may belong to a different cluster.
            forgetManagers(context.name());
        }
        var properties = new Properties();
        properties.setProperty("host", context.host().toString());
        properties.setProperty("description", context.description());
        if (context.hosts().size() > 1) {
            properties.setProperty(
                    HOSTS, context.hosts().stream().map(HostAddress::toString).collect(Collectors.joining(",")));
        }
        if (pending) {
            properties.setProperty(PENDING, "true");
        }
        var text = new StringWriter();
        try {
            properties.store(text, null);
        } catch (IOException impossible) {
            throw new IllegalStateException("writing to a StringWriter cannot fail", impossible);
        }
        write(file(context.name()), text.toString());
    }

    public void remove(String name) throws CommandException {
        check(name);
        if (!exists(name)) {
            throw CommandException.error("context \"" + name + "\" does not exist");
        }
        delete(certificateFile(name));
        delete(managersFile(name));
        delete(file(name));
    }

    private static void delete(Path file) throws CommandException {
        try {
            Files.deleteIfExists(file);
        } catch (IOException failure) {
            throw CommandException.error("cannot remove " + file + ": " + FileErrors.reason(failure));
        }
    }

    /** Returns the name selected with {@code context use}, even if that context no longer exists. */
    public String current() throws CommandException {
        var file = directory.resolve(CURRENT_FILE);
        try {
            var name = Optional.of(Files.readString(file).strip()).filter(text -> !text.isEmpty());
            return name.orElse(DEFAULT);
        } catch (NoSuchFileException missing) {
            return DEFAULT;
        } catch (IOException failure) {
            throw CommandException.error("cannot read " + file + ": " + FileErrors.reason(failure));
        }
    }

    /** Whether {@link #use} has selected a context that has another name. */
    public boolean selectsOtherThan(String name) throws CommandException {
        String current = current();
        return !current.equals(DEFAULT) && !current.equals(name) && exists(current);
    }

    public void use(String name) throws CommandException {
        find(name);
        write(directory.resolve(CURRENT_FILE), name + "\n");
    }

    public static void check(String name) throws CommandException {
        if (name.equals(DEFAULT)) {
            throw CommandException.error("\"default\" is a reserved context name");
        }
        if (!name.matches(NAME_PATTERN)) {
            throw CommandException.error("context name \"" + name
                    + "\" is invalid, names are validated against regexp \"^" + NAME_PATTERN + "$\"");
        }
    }

    private Path file(String name) {
        return directory.resolve("contexts").resolve(name + SUFFIX);
    }

    private Path certificateFile(String name) {
        return directory.resolve("contexts").resolve(name + ".pem");
    }

    /** The file that caches the manager addresses last reported by the cluster. */
    Path managersFile(String name) {
        return directory.resolve("contexts").resolve(name + ".managers");
    }

    /** Writes the file atomically, with owner-only permissions from the start. */
    private static void write(Path file, String text) throws CommandException {
        try {
            Files.createDirectories(file.resolveSibling("."));
            var temporary = file.resolveSibling(file.getFileName() + ".new");
            Files.deleteIfExists(temporary);
            Files.createFile(
                    temporary, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
            Files.writeString(temporary, text, StandardOpenOption.SYNC);
            Files.move(temporary, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
            syncDirectory(file.resolveSibling("."));
        } catch (IOException failure) {
            throw CommandException.error("cannot write " + file + ": " + FileErrors.reason(failure));
        }
    }

    private static void syncDirectory(Path directory) {
        try (var channel = FileChannel.open(directory)) {
            channel.force(true);
        } catch (IOException _) {
            // Some network file systems cannot sync a directory. The file is complete either way.
        }
    }
}
