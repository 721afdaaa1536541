import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.ZoneOffset;
import java.util.Comparator;
import java.util.List;
import java.util.zip.ZipFile;

/**
 * Builds the Debian package for all architectures, which uses the host's Java. Needs only the JDK and the built jars.
 *
 * <p>{@code java packaging/ServerPackage.java VERSION FILE}, in the source root.
 */
final class ServerPackage {
    private static final String JAVA = "openjdk-25-jre-headless | java25-runtime-headless";

    private ServerPackage() {}

    public static void main(String[] arguments) throws IOException, InterruptedException {
        if (arguments.length != 2) {
            System.err.println("usage: java packaging/ServerPackage.java VERSION FILE");
            System.exit(1);
        }
        var tree = Files.createTempDirectory("stackctl-package");
        try {
            ServerTree.write(tree, List.of("x86_64", "aarch64"));
            Files.setLastModifiedTime(tree, buildTime());
            DebianPackage.write(tree, arguments[0], "all", JAVA, Path.of(arguments[1]));
        } finally {
            try (var files = Files.walk(tree)) {
                for (var file : files.sorted(Comparator.reverseOrder()).toList()) {
                    Files.delete(file);
                }
            }
        }
    }

    /** Maven gives all entries a fixed time, so the same sources result in the same package. */
    private static FileTime buildTime() throws IOException {
        try (var jar = new ZipFile("cluster-node/target/stackd.jar")) {
            return FileTime.from(jar.entries().nextElement().getTimeLocal().toInstant(ZoneOffset.UTC));
        }
    }
}
