package io.stackctl.cli.provision;

import io.stackctl.cli.framework.CommandException;
import io.stackctl.cli.framework.FileErrors;
import io.stackctl.text.Sha256;
import io.stackctl.wire.Build;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestInputStream;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import picocli.CommandLine.Option;

/** Finds the package for a host and verifies its checksum. */
public final class PackageOptions {
    private static final String CHECKSUM_FILE = "SHA256SUMS";
    private static final List<String> PORTABLE_ARCHITECTURES = List.of("amd64", "arm64");
    private static final Pattern NAME =
            Pattern.compile("stackctl[_-]([0-9][0-9a-z.~+]*)(_[a-z0-9]+\\.deb|-1\\.[a-z0-9_]+\\.rpm)");

    /** Of two packages with the same version, the one that includes Java is preferred, because more hosts accept it. */
    private static final Comparator<Path> PREFERENCE = Comparator.comparing(
                    (Path file) -> version(file).orElseThrow(), Version.ORDER)
            .thenComparing(file -> !PackageFile.usesHostJava(file));

    @Option(
            names = "--package",
            paramLabel = "PATH",
            description =
                    "Debian or RPM package to install, or a directory of packages (default: this CLI's version from . or ./dist, otherwise the package that this CLI carries)")
    String path = "";

    @Option(
            names = "--sha256",
            paramLabel = "DIGEST",
            description = "Checksum of the package (default: from the SHA256SUMS file next to it)")
    String sha256 = "";

    /** The directory of the package that this CLI carries. A CLI that runs in a clone has none. */
    Optional<Path> carriedDirectory =
            Optional.ofNullable(System.getProperty("stackctl.home")).map(home -> Path.of(home, "server"));

    private final Map<Path, PackageFile> verified = new HashMap<>();

    public boolean isSpecified() {
        return !path.isEmpty() || !sha256.isEmpty();
    }

    /** Fails if there is no package at all, so that the user is not prompted for SSH logins in vain. */
    void check() throws CommandException {
        if (!offered().isEmpty()) {
            return;
        }
        if (!path.isEmpty()) {
            throw CommandException.error("found no package at " + path
                    + ": use --package with a file named stackctl_VERSION_ARCH.deb or stackctl-VERSION-1.ARCH.rpm");
        }
        if (carried().isEmpty()) {
            throw CommandException.error(
                    "found no package of stackctl " + Build.CURRENT.version()
                            + " in . or ./dist, and this CLI carries none: use the CLI that ./install installs from a clone, or use --package");
        }
    }

    /** Returns the newest offered package that fits the host, or else the carried one. */
    PackageFile forHost(HostFacts host) throws CommandException {
        var best = offered().stream().filter(candidate -> fits(candidate, host)).max(PREFERENCE);
        var file = best.isPresent() ? best.get() : fallback(host);
        var cached = verified.get(file);
        if (cached == null) {
            cached = verify(file);
            verified.put(file, cached);
        }
        return cached;
    }

    Optional<Path> carriedFor(HostFacts host) throws CommandException {
        return carried().filter(file -> fits(file, host));
    }

    private Path fallback(HostFacts host) throws CommandException {
        String missing = "needs a package whose name ends in " + suffix(host);
        var carried = carriedFor(host);
        if (carried.isEmpty()) {
            String reason =
                    carried().isPresent() ? ", because this CLI carries only a Debian package for amd64 and arm64" : "";
            throw CommandException.error(
                    missing + reason
                            + "; build one with ./package on a Linux machine with that architecture, and use --package with its directory");
        }
        // Otherwise an upgrade to the offered release would silently leave this host at another one.
        String release = version(carried.get()).orElseThrow().release();
        var wanted = offered().stream()
                .max(PREFERENCE)
                .flatMap(PackageOptions::version)
                .map(Version::release)
                .orElse(release);
        if (!wanted.equals(release)) {
            throw CommandException.error(
                    missing + ", because " + path + " has stackctl " + wanted + " and this CLI carries " + release
                            + "; use --package with a directory that has one, or use the CLI of " + wanted);
        }
        return carried.get();
    }

    private static boolean fits(Path file, HostFacts host) {
        if (PackageFile.usesHostJava(file)) {
            return host.packageFormat().equals("deb") && PORTABLE_ARCHITECTURES.contains(host.debianArchitecture());
        }
        return file.toString().endsWith(suffix(host));
    }

    private static String suffix(HostFacts host) {
        return host.packageFormat().equals("rpm")
                ? "." + host.architecture() + ".rpm"
                : "_" + host.debianArchitecture() + ".deb";
    }

    /** The packages of {@code --package}, or else those of this CLI's version in the default directories. */
    private List<Path> offered() throws CommandException {
        var files = new ArrayList<Path>();
        for (var location : path.isEmpty() ? List.of(Path.of("."), Path.of("dist")) : List.of(Path.of(path))) {
            files.addAll(packagesAt(location));
        }
        files.removeIf(file -> !isWanted(version(file).orElseThrow()));
        return files;
    }

    private Optional<Path> carried() throws CommandException {
        if (carriedDirectory.isEmpty()) {
            return Optional.empty();
        }
        return packagesAt(carriedDirectory.get()).stream().max(PREFERENCE);
    }

    private static List<Path> packagesAt(Path location) throws CommandException {
        try (var entries = Files.isDirectory(location) ? Files.list(location) : Stream.of(location)) {
            return entries.filter(Files::isRegularFile)
                    .filter(file -> version(file).isPresent())
                    .toList();
        } catch (IOException failure) {
            throw CommandException.error("cannot read " + location + ": " + FileErrors.reason(failure));
        }
    }

    private boolean isWanted(Version version) {
        return !path.isEmpty() || version.release().equals(Build.CURRENT.version());
    }

    private static Optional<Version> version(Path file) {
        var name = NAME.matcher(String.valueOf(file.getFileName()));
        return name.matches() ? Optional.of(new Version(name.group(1))) : Optional.empty();
    }

    private PackageFile verify(Path file) throws CommandException {
        try (var content = new DigestInputStream(Files.newInputStream(file), Sha256.newDigest())) {
            var carried = carried();
            boolean isCarried = carried.isPresent() && Files.isSameFile(file, carried.get());
            var expected = expectedChecksum(file, isCarried);
            content.transferTo(OutputStream.nullOutputStream());
            var actual = HexFormat.of().formatHex(content.getMessageDigest().digest());
            if (expected.isPresent() && !actual.equalsIgnoreCase(expected.get())) {
                throw CommandException.error(file + " has the checksum " + actual + ", not " + expected.get()
                        + "; download or build it again");
            }
            return new PackageFile(file, version(file).orElseThrow(), actual, PackageNeeds.read(file), isCarried);
        } catch (IOException failure) {
            throw CommandException.error("cannot verify " + file + ": " + FileErrors.reason(failure));
        }
    }

    /** The carried package is as trustworthy as the CLI, so it needs no checksum unless {@code --sha256} can only mean it. */
    private Optional<String> expectedChecksum(Path file, boolean isCarried) throws CommandException, IOException {
        if (sha256.isEmpty()) {
            return isCarried ? Optional.empty() : Optional.of(listedChecksum(file));
        }
        var offered = offered();
        return offered.isEmpty() || offered.contains(file) ? Optional.of(sha256) : Optional.empty();
    }

    private static String listedChecksum(Path file) throws CommandException, IOException {
        var sums = file.resolveSibling(CHECKSUM_FILE);
        var lines = Files.exists(sums) ? Files.readAllLines(sums) : List.<String>of();
        return lines.stream()
                .map(line -> line.split(" [ *]", 2))
                .filter(parts -> parts.length == 2 && parts[1].equals(String.valueOf(file.getFileName())))
                .map(parts -> parts[0])
                .findFirst()
                .orElseThrow(() -> CommandException.error("no checksum for " + file + ": put the release's "
                        + CHECKSUM_FILE + " next to it, or use --sha256"));
    }
}
