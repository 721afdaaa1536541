package io.stackctl.cli.binds;

import io.stackctl.spec.SystemPaths;
import io.stackctl.spec.project.Placeholders;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/** Recognizes the conventional names of system paths, configuration and data. */
final class PathHints {

    private static final Pattern FILE =
            Pattern.compile("(?i)[^.].*\\.(conf|cnf|cfg|ini|ya?ml|json|toml|xml|properties|env|sql|sh|py|js|php|html"
                    + "|txt|pem|crt|key|template|sock|log|sqlite3?)|\\.env(\\..*)?|Caddyfile|Dockerfile");

    private static final Pattern DATA = Pattern.compile(
            "(?i)(.*[-_.])?(data|pgdata|db|database|storage|uploads|logs?|backups?|downloads|media|cache|state|letsencrypt)");
    private static final Pattern DATA_TARGET =
            Pattern.compile("/(var/lib|var/log|var/opt|bitnami)/[^/]+|/var/lib/postgresql/.*");
    private static final Pattern CONFIGURATION_TARGET =
            Pattern.compile("(/usr/local)?/etc/(?!letsencrypt).*|.*initdb.*");
    private static final List<String> STATE_FILES = List.of(
            "PG_VERSION", "ibdata1", "aria_log_control", "WiredTiger", "dump.rdb", "appendonly.aof", "acme.json");
    private static final Pattern DATABASE = Pattern.compile(".*\\.(db|sqlite3?)");
    private static final String SQLITE = "SQLite format 3";
    private static final int HEADER_BYTES = 4096;

    private PathHints() {}

    /** Whether this is a system path, such as /proc, that a task can use on whichever node it runs. */
    static boolean isSystem(Path path) {
        return SystemPaths.belongsToHost(path.toString());
    }

    static boolean isNamedLikeFile(Path path) {
        return FILE.matcher(name(path)).matches();
    }

    static boolean isNamedLikeDatabase(Path path) {
        return DATABASE.matcher(name(path)).matches();
    }

    static boolean isNamedLikeData(Path path) {
        return DATA.matcher(name(path)).matches();
    }

    /** Whether programs usually keep their state at this path of a container. */
    static boolean isDataTarget(Path target) {
        return !isConfigurationTarget(target)
                && (isNamedLikeData(target)
                        || DATA_TARGET.matcher(target.toString()).matches());
    }

    static boolean isConfigurationTarget(Path target) {
        return CONFIGURATION_TARGET.matcher(target.toString()).matches();
    }

    /** Whether the file exists only to keep its directory in Git. */
    static boolean isPlaceholder(Path file) {
        return Placeholders.includes(name(file));
    }

    /** Whether the regular file is one that a database or server maintains. */
    static boolean isStateFile(Path file) {
        if (!isNamedLikeDatabase(file)) {
            return STATE_FILES.contains(name(file));
        }
        // DNS zone files end in .db too, so check for the SQLite header. An empty file is a database that was not
        // initialized yet.
        try (var in = Files.newInputStream(file)) {
            return SQLITE.startsWith(new String(in.readNBytes(SQLITE.length()), StandardCharsets.US_ASCII));
        } catch (IOException _) {
            return true;
        }
    }

    /** Whether the file is a database of any format, such as BoltDB. Unlike a DNS zone file, it is not text. */
    static boolean isBinaryDatabase(Path file) {
        if (!isNamedLikeDatabase(file)) {
            return false;
        }
        try (var in = Files.newInputStream(file)) {
            return new String(in.readNBytes(HEADER_BYTES), StandardCharsets.US_ASCII).indexOf(0) >= 0;
        } catch (IOException _) {
            return true;
        }
    }

    static String name(Path path) {
        var name = path.getFileName();
        return name == null ? "" : name.toString();
    }
}
