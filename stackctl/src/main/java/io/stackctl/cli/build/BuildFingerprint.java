package io.stackctl.cli.build;

import io.stackctl.compose.model.Build;
import io.stackctl.compose.model.ComposeFile;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.StackSpec;
import io.stackctl.text.Sha256;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A digest of a build's local inputs, which shows without building that a project is unedited. It is the same for every checkout.
 * It omits the values of secrets, because anybody who can read the service could test guesses against it.
 */
public final class BuildFingerprint {
    /** A client label, so that it is never a change by itself. */
    private static final String LABEL = "io.stackctl.client.build-inputs";

    private static final int MAX_ENTRIES = 10_000;
    private static final long MAX_BYTES = 32L << 20;
    private static final int SHOWN_BYTES = 8;
    private static final Pattern ENV_FILE = Pattern.compile("\\.env(\\..*)?|.*\\.env");

    private final List<Path> secretFiles;
    private final MessageDigest digest = Sha256.newDigest();
    private int entries;
    private long bytes;

    private BuildFingerprint(ComposeFile file) {
        this.secretFiles = file.secrets().values().stream()
                .flatMap(secret -> secret.file().stream())
                .map(path -> Path.of(path.value()).toAbsolutePath().normalize())
                .toList();
    }

    /** Records the fingerprint in each service of {@code selected} whose image a service of {@code wholeStack} builds. */
    public static StackSpec label(StackSpec selected, StackSpec wholeStack, ComposeFile file) {
        var known = new HashMap<Build, Optional<String>>();
        return selected.withServices(selected.services().stream()
                .map(spec -> buildOf(spec, wholeStack, file)
                        .flatMap(build -> known.computeIfAbsent(build, _ -> of(build, file)))
                        .map(fingerprint -> withLabel(spec, fingerprint))
                        .orElse(spec))
                .toList());
    }

    /** The build of the service's image, which may belong to another service. */
    public static Optional<Build> buildOf(ServiceSpec spec, StackSpec stack, ComposeFile file) {
        return stack.services().stream()
                .filter(other ->
                        other.container().image().equals(spec.container().image()))
                .flatMap(other -> Stream.ofNullable(
                        file.services().get(other.name().substring(stack.name().length() + 1))))
                .flatMap(service -> service.build().stream())
                .findFirst();
    }

    /** Whether the deployed service is known to have been built from the same inputs. */
    public static boolean matches(ServiceSpec deployed, Build build, ComposeFile file) {
        String recorded = deployed.labels().get(LABEL);
        return recorded != null && of(build, file).equals(Optional.of(recorded));
    }

    private static ServiceSpec withLabel(ServiceSpec spec, String fingerprint) {
        var labels = new TreeMap<>(spec.labels());
        labels.put(LABEL, fingerprint);
        return spec.withLabels(labels);
    }

    /** Empty if an input is remote, unreadable or too large to read quickly. */
    static Optional<String> of(Build build, ComposeFile file) {
        var fingerprint = new BuildFingerprint(file);
        try {
            fingerprint.addBuild(build);
            return Optional.of(HexFormat.of().formatHex(fingerprint.digest.digest(), 0, SHOWN_BYTES));
        } catch (IOException | UncheckedIOException _) {
            return Optional.empty();
        }
    }

    private void addBuild(Build build) throws IOException {
        Path context = localDirectory(build.context().value());
        Path dockerfile =
                context.resolve(build.dockerfile().map(name -> name.value()).orElse("Dockerfile"));
        add(build.inline().orElse(""));
        add(build.target().orElse(""));
        add(build.options().labels().toString());
        build.arguments()
                .forEach((name, value) -> add(BuildArguments.isSecret(name, value) ? name : name + "=" + value));
        if (build.inline().isEmpty() && Files.isRegularFile(dockerfile)) {
            addContent(dockerfile);
        }
        Path ownIgnoreFile = Path.of(dockerfile + ".dockerignore");
        Path ignoreFile = Files.exists(ownIgnoreFile) ? ownIgnoreFile : context.resolve(".dockerignore");
        addDirectory(context, context, IgnoredFiles.read(ignoreFile));
        for (var named : build.contexts().entrySet()) {
            add(named.getKey());
            addNamedContext(named.getValue());
        }
    }

    private void addNamedContext(String location) throws IOException {
        if (location.startsWith("docker-image://")) {
            add(location);
        } else if (location.startsWith(Build.SERVICE_CONTEXT)) {
            throw new IOException("the context is the image of another service");
        } else {
            Path directory = localDirectory(location);
            addDirectory(directory, directory, IgnoredFiles.read(directory.resolve(".dockerignore")));
        }
    }

    private static Path localDirectory(String context) throws IOException {
        if (Build.isRemote(context)) {
            throw new IOException("the context is remote");
        }
        return Path.of(context).toAbsolutePath().normalize();
    }

    private void addDirectory(Path root, Path directory, IgnoredFiles ignored) throws IOException {
        List<Path> children;
        try (var listing = Files.list(directory)) {
            children = listing.limit(MAX_ENTRIES + 1).sorted().toList();
        }
        for (Path child : children) {
            entries++;
            requireSmall();
            String name = root.relativize(child).toString();
            if (child.endsWith(".git") || ignored.contains(name)) {
                continue;
            }
            add(name);
            if (Files.isSymbolicLink(child)) {
                add(Files.readSymbolicLink(child).toString());
            } else if (Files.isDirectory(child, LinkOption.NOFOLLOW_LINKS)) {
                addDirectory(root, child, ignored);
            } else if (Files.isRegularFile(child) && !holdsSecrets(child)) {
                addContent(child);
            }
        }
    }

    private boolean holdsSecrets(Path path) {
        return secretFiles.contains(path)
                || ENV_FILE.matcher(String.valueOf(path.getFileName())).matches();
    }

    private void addContent(Path path) throws IOException {
        long size = Files.size(path);
        bytes += size;
        requireSmall();
        add(size + (Files.isExecutable(path) ? " executable" : ""));
        digest.update(Files.readAllBytes(path));
    }

    private void requireSmall() throws IOException {
        if (entries > MAX_ENTRIES || bytes > MAX_BYTES) {
            throw new IOException("the context is too large");
        }
    }

    private void add(String text) {
        digest.update((text + "\0").getBytes(StandardCharsets.UTF_8));
    }
}
