package io.stackctl.cli.provision;

import io.stackctl.cli.framework.CommandException;
import io.stackctl.cli.framework.FileErrors;
import io.stackctl.wire.Build;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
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
    private static final Pattern NAME =
            Pattern.compile("stackctl[_-]([0-9][0-9a-z.~+]*)(_[a-z0-9]+\\.deb|-1\\.[a-z0-9_]+\\.rpm)");

    @Option(
            names = "--package",
            paramLabel = "PATH",
            description =
                    "Debian or RPM package to install, or a directory of packages (default: this CLI's version from . or ./dist)")
    String path = "";

    @Option(
            names = "--sha256",
            paramLabel = "DIGEST",
            description = "Checksum of the package (default: from the SHA256SUMS file next to it)")
    String sha256 = "";

    private final Map<Path, PackageFile> verified = new HashMap<>();

    public boolean isSpecified() {
        return !path.isEmpty() || !sha256.isEmpty();
    }

    /** Fails if there is no package at all, so that the user is not prompted for SSH logins in vain. */
    void check() throws CommandException {
        if (candidates().isEmpty()) {
            throw CommandException.error(
                    (path.isEmpty()
                                    ? "found no package of stackctl " + Build.CURRENT.version() + " in . or ./dist"
                                    : "found no package at " + path)
                            + ": use --package with a file named stackctl_VERSION_ARCH.deb or stackctl-VERSION-1.ARCH.rpm. In a clone, ./package builds them");
        }
    }

    /** Returns the newest package that fits the host. */
    PackageFile forHost(HostFacts host) throws CommandException {
        var suffix = host.packageFormat().equals("rpm")
                ? "." + host.architecture() + ".rpm"
                : "_" + host.architecture().replace("x86_64", "amd64").replace("aarch64", "arm64") + ".deb";
        var file = candidates().stream()
                .filter(candidate -> candidate.toString().endsWith(suffix))
                .max(Comparator.comparing(candidate -> version(candidate).orElseThrow(), Version.ORDER))
                .orElseThrow(() -> CommandException.error("needs a package whose name ends in " + suffix
                        + "; use --package with a directory that has one"));
        var cached = verified.get(file);
        if (cached == null) {
            cached = verify(file);
            verified.put(file, cached);
        }
        return cached;
    }

    private List<Path> candidates() throws CommandException {
        var files = new ArrayList<Path>();
        for (var location : path.isEmpty() ? List.of(Path.of("."), Path.of("dist")) : List.of(Path.of(path))) {
            try (var entries = Files.isDirectory(location) ? Files.list(location) : Stream.of(location)) {
                entries.filter(Files::isRegularFile)
                        .filter(file -> version(file).filter(this::isWanted).isPresent())
                        .forEach(files::add);
            } catch (IOException failure) {
                throw CommandException.error("cannot read " + location + ": " + FileErrors.reason(failure));
            }
        }
        return files;
    }

    private boolean isWanted(Version version) {
        return !path.isEmpty() || version.release().equals(Build.CURRENT.version());
    }

    private static Optional<Version> version(Path file) {
        var name = NAME.matcher(String.valueOf(file.getFileName()));
        return name.matches() ? Optional.of(new Version(name.group(1))) : Optional.empty();
    }

    private PackageFile verify(Path file) throws CommandException {
        try (var content = new DigestInputStream(Files.newInputStream(file), MessageDigest.getInstance("SHA-256"))) {
            var expected = sha256.isEmpty() ? listedChecksum(file) : sha256;
            content.transferTo(OutputStream.nullOutputStream());
            var actual = HexFormat.of().formatHex(content.getMessageDigest().digest());
            if (!actual.equalsIgnoreCase(expected)) {
                throw CommandException.error(
                        file + " has the checksum " + actual + ", not " + expected + "; download or build it again");
            }
            return new PackageFile(file, version(file).orElseThrow(), actual);
        } catch (IOException failure) {
            throw CommandException.error("cannot verify " + file + ": " + FileErrors.reason(failure));
        } catch (NoSuchAlgorithmException impossible) {
            throw new IllegalStateException("every Java runtime has SHA-256", impossible);
        }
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
