package io.stackctl.node.agent.task;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SharedFileSystemsTest {
    private static final String MOUNTS = """
            /dev/sda1 / ext4 rw 0 0
            systemd-1 /mnt/nas autofs rw 0 0
            nas:/export /mnt/nas nfs4 rw 0 0
            /dev/sdb1 /mnt/nas/local xfs rw 0 0
            systemd-1 /mnt/disk autofs rw 0 0
            /dev/sdc1 /mnt/disk ext4 rw 0 0
            gluster:/data /mnt/our\\040files fuse.glusterfs rw 0 0
            """;

    @ParameterizedTest
    @CsvSource({
        "/srv/db, false",
        "/mnt/nas, true",
        "/mnt/nas/uploads, true",
        "/mnt/nas2, false",
        "/mnt/nas/local/db, false",
        "/mnt/disk/db, false",
        "/mnt/our files/uploads, true"
    })
    void theMountThatIsVisibleAtThePathDecides(String path, boolean shared) {
        assertThat(SharedFileSystems.contain(path, MOUNTS)).isEqualTo(shared);
    }
}
