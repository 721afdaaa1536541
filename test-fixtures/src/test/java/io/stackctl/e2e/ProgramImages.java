package io.stackctl.e2e;

import io.stackctl.fixtures.lab.Host;
import io.stackctl.fixtures.lab.PackageLayer;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Stand-ins for the official images that the project shapes use, with the same volumes and entrypoints. */
final class ProgramImages {
    private record Image(String name, List<String> programs, String moreFiles, List<String> instructions) {}

    private ProgramImages() {}

    private static Image postgres() {
        return new Image(
                "test/postgres:1",
                Stream.of("postgres", "initdb", "psql")
                        .map(program -> "/usr/lib/postgresql/*/bin/" + program)
                        .toList(),
                SampleProject.FILES,
                List.of(
                        "ENV PATH=/bin:/postgres/bin PGDATA=/var/lib/postgresql/data",
                        "VOLUME /var/lib/postgresql/data",
                        "ENTRYPOINT [\"docker-entrypoint.sh\"]",
                        "CMD [\"postgres\"]"));
    }

    private static Image alembic() {
        return new Image(
                "test/alembic:1",
                List.of("/usr/bin/python3", "/usr/lib/python3/dist-packages/psycopg2/*.so"),
                """
                cp -a --parents /usr/lib/python3.* /usr/bin/alembic /image
                rm -rf /image/usr/lib/python3.*/config-* /image/usr/lib/python3.*/test
                ln -s /bin/python3 /image/usr/bin/
                for module in alembic sqlalchemy mako markupsafe psycopg2 typing_extensions; do
                  find /usr/lib/python3/dist-packages -maxdepth 1 -iname "$module*" -exec cp -a --parents {} /image ';'
                done
                """,
                List.of("ENV PATH=/bin:/usr/bin"));
    }

    private static List<Image> all() {
        return List.of(
                postgres(),
                new Image(
                        "test/redis:1",
                        List.of("/usr/bin/redis-server", "/usr/bin/redis-cli"),
                        "mkdir /image/data",
                        List.of(
                                "VOLUME /data",
                                "WORKDIR /data",
                                "CMD [\"redis-server\", \"--protected-mode\", \"no\", \"--appendonly\", \"yes\"]")),
                new Image(
                        "test/nginx:1",
                        List.of("/usr/sbin/nginx"),
                        """
                        mkdir -p /image/etc/nginx /image/var/log/nginx /image/var/lib/nginx /image/run
                        echo nobody:x:65534:65534::/:/bin/false >> /image/etc/passwd
                        echo nogroup:x:65534: >> /image/etc/group
                        """,
                        List.of("EXPOSE 80", "CMD [\"nginx\", \"-g\", \"daemon off;\"]")),
                new Image(
                        "test/python:1",
                        List.of("/usr/bin/python3", "/usr/lib/python3/dist-packages/psycopg2/*.so"),
                        """
                        cp -a --parents /usr/lib/python3.* /usr/lib/python3/dist-packages/psycopg2 /image
                        rm -rf /image/usr/lib/python3.*/config-*
                        """,
                        List.of("CMD [\"python3\"]")),
                new Image(
                        "test/traefik:1",
                        List.of(ClientPrograms.traefik().toString()),
                        // Traefik needs no library, but it is position-independent, so it needs the dynamic loader.
                        "cp -L --parents $(ldd /bin/sh | grep -o '/[^ ]*ld-linux[^ ]*') /image",
                        List.of("EXPOSE 80", "ENTRYPOINT [\"traefik\"]")));
    }

    /** Imports the images that the shapes run into the {@code runners}, and those that they extend into the {@code builders}. */
    static void load(List<ProjectShape> shapes, List<Host> runners, List<Host> builders) {
        if (shapes.isEmpty()) {
            return;
        }
        var packages = packages();
        for (var image : all()) {
            var hosts = Stream.concat(
                            runners.stream().filter(_ -> mention(shapes, "image: " + image.name())),
                            builders.stream().filter(_ -> mention(shapes, "FROM " + image.name())))
                    .distinct()
                    .toList();
            if (!hosts.isEmpty()) {
                load(hosts, packages, image);
            }
        }
    }

    /** Imports PostgreSQL into the {@code runners}, and Python with Alembic into the {@code builders}. */
    static void loadForMigrations(List<Host> runners, List<Host> builders) {
        var packages = PackageLayer.with("postgresql", "alembic", "python3-psycopg2");
        load(runners, packages, postgres());
        load(builders, packages, alembic());
    }

    /** Imports the images with these names. */
    static void loadNamed(Host host, String... names) {
        all().stream()
                .filter(image -> List.of(names).contains(image.name()))
                .forEach(image -> load(host, packages(), image));
    }

    /** Imports PostgreSQL, Traefik and RabbitMQ. */
    static void loadServers(Host host) {
        loadNamed(host, "test/postgres:1", "test/traefik:1");
        load(
                host,
                PackageLayer.with("rabbitmq-server"),
                new Image(
                        "test/rabbitmq:1",
                        List.of(
                                "/usr/lib/erlang/erts-*/bin/beam.smp",
                                "/usr/lib/erlang/erts-*/bin/epmd",
                                "/usr/lib/erlang/lib/crypto-*/priv/lib/crypto.so"),
                        "cp -a --parents /usr/lib/erlang /usr/lib/rabbitmq /image; mkdir -p /image/usr/bin /image/var/log/rabbitmq; ln -s /bin/env /image/usr/bin/",
                        List.of(
                                "ENV PATH=/bin:/usr/lib/erlang/bin:/usr/lib/rabbitmq/bin HOME=/var/lib/rabbitmq",
                                "CMD [\"rabbitmq-server\"]")));
    }

    private static void load(Host host, PackageLayer packages, Image image) {
        load(List.of(host), packages, image);
    }

    private static void load(List<Host> hosts, PackageLayer packages, Image image) {
        Path archive = DebianImage.archive(
                hosts.getFirst(), packages, image.moreFiles(), image.programs().toArray(String[]::new));
        hosts.parallelStream()
                .forEach(host -> DebianImage.importInto(host, archive, image.name(), image.instructions()));
    }

    private static PackageLayer packages() {
        return PackageLayer.with("postgresql", "nginx", "redis-server", "python3-psycopg2");
    }

    private static boolean mention(List<ProjectShape> shapes, String text) {
        return shapes.stream().anyMatch(shape -> shape.mentions(text));
    }
}
