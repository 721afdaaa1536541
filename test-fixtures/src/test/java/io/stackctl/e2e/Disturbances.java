package io.stackctl.e2e;

import io.stackctl.fixtures.Commands;
import io.stackctl.fixtures.lab.Host;
import io.stackctl.fixtures.lab.Lab;
import java.util.List;

/** A cluster whose nodes each have their data directory on a disk that can stall. The sleeps are the lengths of the faults. */
record Disturbances(LabCluster cluster) implements AutoCloseable {
    static Disturbances found(int managers, int workers) {
        Lab lab = Lab.start(managers + workers);
        for (Host host : lab.hosts()) {
            // A host sees the mounts that exist when it starts.
            host.powerOff();
            shell(
                    host,
                    "truncate -s 4G disk; mkfs.ext4 -q disk; mkdir -p data; mount -o loop disk data; rmdir data/lost+found; chmod 700 data");
            host.powerOn();
            host.engine().start();
        }
        lab.hosts().forEach(host -> host.engine().awaitResponse());
        return new Disturbances(LabCluster.found(lab, managers));
    }

    void stallDisk(Member member, int seconds) {
        shell(member.host(), "mountpoint -q data; trap 'fsfreeze -u data' EXIT; fsfreeze -f data; sleep " + seconds);
    }

    void dropPackets(Member member, int seconds) {
        cluster.lab().fabric().cut(member.host());
        try {
            shell(member.host(), "sleep " + seconds);
        } finally {
            cluster.lab().fabric().heal();
        }
    }

    private static void shell(Host host, String script) {
        Commands.require(List.of(
                "sh",
                "-ec",
                "PATH=$PATH:/usr/sbin; cd \"$0\"; " + script,
                host.directory().toString()));
    }

    @Override
    public void close() {
        try (cluster) {
            cluster.lab().hosts().forEach(host -> shell(host, "umount --lazy data"));
        }
    }
}
