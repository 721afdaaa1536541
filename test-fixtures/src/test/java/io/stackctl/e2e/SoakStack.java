package io.stackctl.e2e;

import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** The soak test's compose file, which its steps edit: PostgreSQL, a file-writing service and a replicated service. */
final class SoakStack {
    static final String NAME = "soak";
    static final String DATABASE_VOLUME = "pg";
    static final List<Integer> DATABASE_PORTS = List.of(5432, 5433);
    static final List<Integer> FILES_PORTS = List.of(7000, 7001);

    /** Reads every table and index. A server that has started on a copy verifies each page's checksum as it loads it. */
    static final String DATABASE_CHECK = """
            [ "$(psql -U postgres -Atc 'show data_checksums')" = on ]
            pg_amcheck -U postgres --install-missing --heapallindexed postgres
            """;

    /** The settings that keep a rollout short. */
    static final String QUICK = """
            x-drain: 0s
                deploy: {restart_policy: {delay: 1s}, update_config: {monitor: 1s}, rollback_config: {monitor: 1s}}""";

    /** A version of the file-writing service's image. */
    record Image(String reference, int version) {}

    /** The {@code x-standby} of the database and of the uploads. The other volumes are in the group of the uploads. */
    enum Standby {
        NONE(""),
        MANUAL("x-standby: {interval: 10s}"),
        AUTOMATIC("x-standby: {interval: 10s, failover: auto}");

        private final String yaml;

        Standby(String yaml) {
            this.yaml = yaml;
        }
    }

    /** Counts the renames of the two services that store data. */
    int renames;

    /** An index into the lists of ports. A rename that keeps its port removes the old service earlier. */
    int port;

    int release;
    Image image;
    String uploads = "uploads";
    Standby standby = Standby.MANUAL;
    boolean external;
    boolean extraMount;
    boolean nestedMount;

    /** Whether the two services start and write, and then fail their health checks. */
    boolean failing;

    SoakStack(Image image) {
        this.image = image;
    }

    /** A volume's name in the cluster. */
    static String qualified(String volume) {
        return NAME + "_" + volume;
    }

    /** The service that mounts the volume. */
    String service(String volume) {
        return qualified((volume.equals(DATABASE_VOLUME) ? "db" : "files") + renames);
    }

    /** The file-writing service's stores, with their paths. */
    Map<String, String> stores() {
        var stores = new TreeMap<>(Map.of(uploads, "/data", nestedMount ? "nested" : uploads + "/sub", "/data/sub"));
        if (extraMount) {
            stores.put("extra", "/extra");
        }
        return stores;
    }

    /** The file-writing service's volumes. */
    SortedSet<String> volumes() {
        return stores().keySet().stream()
                .filter(store -> !store.contains("/"))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    static String variable(Map<String, String> stores) {
        return new TreeMap<>(stores).entrySet().stream().map(Object::toString).collect(Collectors.joining(" "));
    }

    String yaml() {
        return """
                services:
                  db%1$d:
                    image: %2$s
                    command:
                      - sh
                      - -ec
                      - |
                        mkdir -p $$PGDATA /var/run/postgresql; chown postgres $$PGDATA /var/run/postgresql
                        # After a preallocated file, rsync 3.2 can keep old bytes in the files that sort later.
                        fallocate -l 4194304 /data/0-preallocated
                        [ -f $$PGDATA/PG_VERSION ] ||
                          su postgres -c 'initdb --data-checksums --no-sync --wal-segsize 1 && echo "host all all all trust" >> $$PGDATA/pg_hba.conf'
                        # The server finds its extensions relative to its own path, so the copy in /bin would not.
                        exec su postgres -c 'exec /postgres/bin/postgres -h "*"'
                    environment: {PATH: "/bin:/postgres/bin", PGDATA: /data/pg, RELEASE: "%3$d"}
                    stop_signal: SIGINT
                    ports: ["%4$d:5432"]
                    volumes: [pg:/data]
                    healthcheck: %5$s
                    %6$s
                  files%1$d:
                    image: %7$s
                    environment: {STORES: "%8$s", RELEASE: "%3$d"}
                    ports: ["%9$d:80"]
                    volumes: [%10$s]
                    healthcheck: %5$s
                    %6$s
                  web:
                    image: test/idle:1
                    environment: {RELEASE: "%3$d"}
                    x-drain: 0s
                    deploy: {replicas: 2, update_config: {monitor: 1s}, rollback_config: {monitor: 1s}}
                volumes: {pg: {%12$s}, %11$s}
                """.formatted(
                        renames,
                        SoakImages.POSTGRES,
                        release,
                        DATABASE_PORTS.get(port),
                        failing ? "{test: [CMD, 'false'], interval: 1s, retries: 2}" : "{disable: true}",
                        QUICK,
                        image.reference(),
                        variable(stores()),
                        FILES_PORTS.get(port),
                        volumes().stream()
                                .map(volume -> "'" + volume + ":" + stores().get(volume) + "'")
                                .collect(Collectors.joining(", ")),
                        volumes().stream().map(this::declaration).collect(Collectors.joining(", ")),
                        standby.yaml);
    }

    private String declaration(String volume) {
        return "%s: {%s%s}"
                .formatted(
                        volume,
                        external ? "external: true, name: " + qualified(volume) + ", " : "",
                        volume.equals(uploads) ? standby.yaml : "");
    }
}
