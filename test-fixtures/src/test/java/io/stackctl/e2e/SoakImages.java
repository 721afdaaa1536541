package io.stackctl.e2e;

import io.stackctl.fixtures.Commands;
import io.stackctl.fixtures.lab.Lab;
import io.stackctl.fixtures.lab.PackageLayer;
import java.util.List;

/** Builds the images of the soak test. */
final class SoakImages {
    static final String POSTGRES = "soak/postgres:1";
    static final String FILES = "soak/files:1";

    /** Logs its start and its slow stop in the volume, which reveals a successor that starts too early. */
    private static final String SERVER = """
            #!/bin/sh
            for store in $STORES; do mkdir -p "${store#*=}"; done
            read -r self < /proc/sys/kernel/random/uuid
            echo "$RELEASE" > /release
            echo "start $self" >> /data/writers
            trap 'sleep 1; echo "stop $self" >> /data/writers; exit 0' TERM
            nc -llll -p 80 -e /bin/respond & wait $!
            """;

    /** {@code put N} appends N to each of the STORES (NAME=PATH) and lists their names. {@code get PATH} reads a file. */
    private static final String RESPOND = """
            #!/bin/sh
            while read -r verb argument; do
              case $verb in
                put) for store in $STORES; do echo "$argument" >> "${store#*=}/records" || exit; echo "${store%%=*}"; done ;;
                get) cat "$argument" 2>/dev/null ;;
              esac
              echo end
            done
            """;

    static final String POSTGRES_FILES = """
                cp -aL --parents /usr/lib/postgresql/*/bin /usr/lib/postgresql/*/lib/*.so /usr/share/postgresql /image
                rm -f /image/usr/lib/postgresql/*/lib/llvmjit.so  # It needs LLVM, and fails expensive queries without it.
                ln -s /usr/lib/postgresql/* /image/postgres
                echo postgres:x:999:999::/:/bin/sh >> /image/etc/passwd
                echo postgres:x:999: >> /image/etc/group
                """;

    private SoakImages() {}

    static void loadPostgres(Lab lab) {
        DebianImage.load(
                lab,
                POSTGRES,
                PackageLayer.with("postgresql"),
                POSTGRES_FILES,
                List.of(
                        "/usr/lib/postgresql/*/bin/postgres",
                        "/usr/lib/postgresql/*/bin/psql",
                        "/usr/lib/postgresql/*/bin/pg_amcheck"));
    }

    /** Builds {@link #FILES} on the member's engine, with {@code /version} and enough filler to interrupt an upload. */
    static void buildFiles(Member builder, int version) {
        builder.host().run("""
                        mkdir -p '%s/files-image/bin'; cd '%1$s/files-image'
                        cp '%s' bin/busybox
                        for applet in sh cat false mkdir nc sleep; do ln -sf busybox bin/$applet; done
                        install '%s' '%s' bin
                        echo %d > version
                        head -c 8000000 /dev/urandom > filler
                        tar -c . | '%s' -H '%s' import -c 'CMD ["/bin/serve"]' -c 'ENV PATH=/bin' - %s
                        """.formatted(
                        builder.host().directory(),
                        Commands.path("busybox", "busybox-static"),
                        builder.write("serve", SERVER),
                        builder.write("respond", RESPOND),
                        version,
                        Commands.path("docker", "docker.io"),
                        builder.host().engine().address(),
                        FILES));
    }

    /** Removes the versions of {@link #FILES} that no running container uses, as an operator's cleanup job does. */
    static void prune(Member member) {
        member.host().run("""
                        docker() { '%s' -H '%s' "$@"; }
                        docker container prune --force
                        for image in $(docker image ls --format '{{.Repository}}:{{.Tag}}' | grep soak/files); do
                          docker image rm "$image" || true
                        done
                        """.formatted(
                Commands.path("docker", "docker.io"), member.host().engine().address()));
    }
}
