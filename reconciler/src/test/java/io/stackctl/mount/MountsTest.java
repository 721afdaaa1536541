package io.stackctl.mount;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.mount.Mount.Place;
import io.stackctl.plan.Specs;
import io.stackctl.spec.AnonymousVolumes;
import io.stackctl.spec.MountSpec;
import io.stackctl.spec.ServiceSpec;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MountsTest {
    private static final ServiceSpec PLAIN = Specs.service("demo_db");

    @ParameterizedTest
    @CsvSource({
        "/srv/db, /data, HOST, true",
        "/etc/pihole, /etc/pihole, HOST, true",
        "/var/lib/docker/volumes/db/_data, /data, HOST, true",
        "/runner, /data, HOST, true",
        "/tmp/work, /data, HOST, false",
        "/var/log/app, /logs, HOST, false",
        "/srv/logs, /var/log/app, HOST, false",
        "/tmp, /tmp, RUNTIME, false",
        "/var/log/, /logs, RUNTIME, false",
        "/var/run/postgresql, /sockets, RUNTIME, false",
        "/srv/app.sock, /app.sock, RUNTIME, false",
        "/etc/localtime, /etc/localtime, SYSTEM, false",
        "/sys/fs/cgroup, /cgroup, SYSTEM, false",
        "/dev/ttyUSB0, /dev/ttyUSB0, DEVICE, false",
        "//var/run/docker.sock, /docker.sock, ENGINE_SOCKET, false",
        "/, /host, ENGINE_SOCKET, false"
    })
    void aHostPathHoldsItsReplicaUnlessTheTableNamesIt(String source, String target, Place place, boolean holds) {
        Mount mount = only(PLAIN, new MountSpec.Bind(source, target, false, Optional.empty(), false));

        assertThat(mount.place()).isEqualTo(place);
        assertThat(mount.isHostData()).isEqualTo(holds);
    }

    @ParameterizedTest
    @CsvSource({
        "/data, ANONYMOUS",
        "/var, ANONYMOUS",
        "/tmpl, ANONYMOUS",
        "/etc/pihole, ANONYMOUS",
        "/tmp, TASK",
        "/run, TASK",
        "/var/run/app, TASK",
        "/var/cache/nginx, SCRATCH",
        "/var/log, SCRATCH"
    })
    void theTargetOfAnAnonymousVolumeDecidesHowLongItLasts(String target, Place place) {
        assertThat(only(PLAIN, MountSpec.Volume.anonymous(target)).place()).isEqualTo(place);
    }

    @Test
    void aProjectKeepsEveryAnonymousVolume() {
        Mount mount = only(AnonymousVolumes.withGeneration(PLAIN, 1, List.of()), MountSpec.Volume.anonymous("/tmp"));

        assertThat(mount.place()).isEqualTo(Place.ANONYMOUS);
        assertThat(mount.isOnNodeDisk()).isTrue();
    }

    private static Mount only(ServiceSpec spec, MountSpec mount) {
        List<Mount> mounts = Mounts.of(spec.withContainer(spec.container().withMounts(List.of(mount))));
        assertThat(mounts).hasSize(1);
        return mounts.getFirst();
    }
}
