import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.jar.JarFile;
import java.util.zip.GZIPOutputStream;

/**
 * Assembles the files of a server: the launchers, jars, native libraries, help, units and documentation.
 *
 * <p>{@code java packaging/ServerTree.java TREE x86_64|aarch64}, in the source root. The tree may already have a runtime.
 */
final class ServerTree {
    private static final Path CLI = Path.of("stackctl/target");
    private static final Path DAEMON = Path.of("cluster-node/target");
    private static final Path COMPLETIONS = Path.of("stackctl/src/main/resources/io/stackctl/cli/completion");

    private final Path tree;
    private final Path jars;
    private final Path share;

    private ServerTree(Path tree) {
        this.tree = tree;
        this.jars = tree.resolve("jars");
        this.share = tree.resolve("share");
    }

    public static void main(String[] arguments) throws IOException, InterruptedException {
        write(Path.of(arguments[0]), List.of(arguments[1]));
    }

    /** {@code machines} are named as by {@code uname -m}. */
    static void write(Path directory, List<String> machines) throws IOException, InterruptedException {
        var tree = new ServerTree(directory);
        tree.addPrograms(machines);
        tree.addHelp();
        tree.addDocumentation();
        tree.addLicenses();
    }

    private void addPrograms(List<String> machines) throws IOException {
        for (var script : List.of("bin/stackctl", "bin/stackd", "bin/lib/launch.sh", "bin/lib/java-home.sh")) {
            copy(Path.of(script), tree.resolve(script));
        }
        copyJars(CLI, "stackctl-launcher.jar");
        copyJars(DAEMON, "stackd-launcher.jar");
        var libraries = jars.resolve("lib");
        UnsignedJars.removeSignatures(libraries);
        for (var machine : machines) {
            NativeLibraries.extract(machine, libraries, jars.resolve("native"));
        }
        PlatformJars.keepOnly(machines, libraries);
    }

    /** Follows the manifest, because Maven leaves the libraries of earlier builds in its directory. */
    private void copyJars(Path target, String launcher) throws IOException {
        copy(target.resolve(launcher), jars.resolve(launcher));
        try (var jar = new JarFile(target.resolve(launcher).toFile())) {
            for (var name : jar.getManifest().getMainAttributes().getValue("Class-Path").trim().split(" +")) {
                copy(target.resolve(name), jars.resolve(name));
            }
        }
    }

    private void addHelp() throws IOException, InterruptedException {
        var cli = jars.resolve("stackctl-launcher.jar");
        var pages = share.resolve("man");
        java("-cp", cli, "io.stackctl.cli.Manual", tree.resolve("help"), pages.resolve("man1"));
        java("-cp", cli, "io.stackctl.cli.CommandIndexWriter", jars.resolve("stackctl.forms"));
        var daemonHelp = java("-jar", jars.resolve("stackd-launcher.jar"), "--help");
        Files.writeString(Files.createDirectories(pages.resolve("man8")).resolve("stackd.8"), DaemonPage.of(daemonHelp));
        for (var page : filesIn(pages)) {
            try (var out = new GZIPOutputStream(Files.newOutputStream(Path.of(page + ".gz")))) {
                Files.copy(page, out);
            }
            Files.delete(page);
        }
        copy(COMPLETIONS.resolve("stackctl.bash"), share.resolve("bash-completion/completions/stackctl"));
        copy(COMPLETIONS.resolve("_stackctl"), share.resolve("zsh/site-functions/_stackctl"));
        copy(COMPLETIONS.resolve("stackctl.fish"), share.resolve("fish/vendor_completions.d/stackctl.fish"));
    }

    private void addDocumentation() throws IOException {
        var units = Path.of("packaging/systemd");
        for (var file : filesIn(units)) {
            if (file.toString().matches(".*\\.(service|target|conf)")) {
                copy(file, share.resolve(units.relativize(file)));
            }
        }
        for (var name : List.of("README.md", "CHANGELOG.md", "ARCHITECTURE.md", "CONTRIBUTING.md", "ci", "docs", "samples")) {
            for (var file : filesIn(Path.of(name))) {
                if (!file.startsWith("docs/benchmarks")) {
                    copy(file, share.resolve(file));
                }
            }
        }
    }

    private void addLicenses() throws IOException, InterruptedException {
        if (!Files.exists(CLI.resolve("sbom.json")) || !Files.exists(DAEMON.resolve("sbom.json"))) {
            System.err.println("warning: the package lacks its SBOMs and license texts; run Maven with -Psbom to include them");
            return;
        }
        copy(CLI.resolve("sbom.json"), share.resolve("sbom-stackctl.json"));
        copy(DAEMON.resolve("sbom.json"), share.resolve("sbom-stackd.json"));
        java("-cp", jars.resolve("lib") + "/*", "packaging/Sbom.java", tree);
    }

    private static List<Path> filesIn(Path directory) throws IOException {
        try (var files = Files.walk(directory)) {
            return files.filter(Files::isRegularFile).toList();
        }
    }

    /** Sets the mode from the content, because a source archive or a Windows drive may have lost the modes. */
    private static void copy(Path source, Path target) throws IOException {
        var content = Files.readAllBytes(source);
        boolean isScript = content.length > 1 && content[0] == '#' && content[1] == '!';
        Files.createDirectories(target.getParent());
        Files.write(target, content);
        Files.setPosixFilePermissions(target, PosixFilePermissions.fromString(isScript ? "rwxr-xr-x" : "rw-r--r--"));
    }

    /** Runs another JVM and returns its output. */
    private static String java(Object... arguments) throws IOException, InterruptedException {
        var command = new ArrayList<>(List.of(
                System.getProperty("java.home") + "/bin/java",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "--enable-native-access=ALL-UNNAMED"));
        for (var argument : arguments) {
            command.add(argument.toString());
        }
        var process = new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT).start();
        var output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        if (process.waitFor() != 0) {
            throw new IOException(String.join(" ", command) + " failed with exit code " + process.exitValue());
        }
        return output;
    }
}
