package io.stackctl.node;

import java.lang.foreign.Arena;
import java.lang.foreign.SymbolLookup;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Keeps this process working while a package upgrade replaces its jars or its Java runtime. */
final class InstalledFiles {
    /** The native libraries that Java loads on first use, for the modules that the daemon needs. */
    private static final List<String> LATE_LIBRARIES =
            List.of("extnet", "management", "management_ext", "net", "nio", "syslookup", "verify", "zip");

    private static final String LAUNCH_MECHANISM = "jdk.lang.Process.launchMechanism";
    private static final Path RUNTIME = Path.of(System.getProperty("java.home"));

    private InstalledFiles() {}

    /**
     * Forking is slower than Java's default. So a daemon stays attached if its JVM options choose a launch mechanism,
     * or if its runtime is bundled and changes only with stackctl's own package, which stops the daemon first.
     */
    static void detachFromHostRuntime() {
        boolean isBundled = RUNTIME.equals(Path.of(System.getProperty("stackctl.home", ""), "runtime"));
        if (!isBundled && System.getProperty(LAUNCH_MECHANISM) == null) {
            detach();
        }
    }

    /** Must be called before the environment is read, because Java then chooses the launch mechanism for good. */
    static void detach() {
        // The default mechanism runs jspawnhelper, which refuses a JVM of another version.
        System.setProperty(LAUNCH_MECHANISM, "FORK");
        // A search for a missing resource opens every jar and the runtime's image of modules.
        var _ = ClassLoader.getSystemResource("no-such-resource");
        LATE_LIBRARIES.forEach(InstalledFiles::keepLoaded);
    }

    /** When Java later asks for the same path, the dynamic linker returns this copy and does not read the new file. */
    @SuppressWarnings("restricted")
    private static void keepLoaded(String name) {
        var file = RUNTIME.resolve("lib").resolve(System.mapLibraryName(name));
        if (Files.exists(file)) {
            var _ = SymbolLookup.libraryLookup(file, Arena.global());
        }
    }
}
