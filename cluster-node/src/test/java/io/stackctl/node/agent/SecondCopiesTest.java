package io.stackctl.node.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.ServiceId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SecondCopiesTest {
    private static final long MIB = 1 << 20;
    private static final ServiceId SITE = new ServiceId("site");
    private static final ServiceId SHOP = new ServiceId("shop");

    private final SecondCopies copies = new SecondCopies();

    @Test
    void aNodeWithHalfOfItsMemoryFreeMeasuresNothing() {
        assertThat(copies.tooLarge(new HostMemory(2048 * MIB, 1200 * MIB), () -> {
                    throw new AssertionError("measured");
                }))
                .isEmpty();
    }

    @Test
    void theCopiesMustFitTogether() {
        assertThat(onSmallServer(160, 20, 100)).isEmpty();
        assertThat(onSmallServer(160, 40, 100)).containsExactly(SHOP);
        assertThat(onSmallServer(40, 40, 100)).containsExactly(SHOP, SITE);
    }

    @Test
    void everyLocalTaskOfABatchNeedsRoom() {
        assertThat(SecondCopies.ofBatch(90, 3, 1)).isEqualTo(90);
        assertThat(SecondCopies.ofBatch(90, 3, 2)).isEqualTo(180);
        assertThat(SecondCopies.ofBatch(90, 3, 0)).isEqualTo(270);
        assertThat(SecondCopies.ofBatch(90, 1, 5)).isEqualTo(90);
        assertThat(SecondCopies.ofBatch(Long.MAX_VALUE, 3, 0)).isPositive();
    }

    @Test
    void aServiceAtTheThresholdDoesNotFlap() {
        assertThat(onSmallServer(130, 1, 100)).containsExactly(SHOP);
        assertThat(onSmallServer(136, 1, 100)).containsExactly(SHOP);
        assertThat(onSmallServer(150, 1, 100)).isEmpty();
    }

    @Test
    void theLimitOfTheNodesCgroupCounts(@TempDir Path root) throws IOException {
        assertThat(HostMemory.read(root)).isEqualTo(new HostMemory(0, 0));

        Path cgroup = Files.createDirectories(root.resolve("sys/fs/cgroup"));
        Files.writeString(
                Files.createDirectory(root.resolve("proc")).resolve("meminfo"),
                "MemTotal:    2097152 kB\nMemAvailable:  1048576 kB\n");
        Files.writeString(cgroup.resolve("memory.max"), "max\n");
        assertThat(HostMemory.read(root)).isEqualTo(new HostMemory(2048 * MIB, 1024 * MIB));

        Files.writeString(cgroup.resolve("memory.max"), 512 * MIB + "\n");
        Files.writeString(cgroup.resolve("memory.current"), 500 * MIB + "\n");
        Files.writeString(
                cgroup.resolve("memory.stat"), "inactive_file " + 60 * MIB + "\nactive_file " + 40 * MIB + "\n");
        assertThat(HostMemory.read(root)).isEqualTo(new HostMemory(512 * MIB, 112 * MIB));
    }

    private List<ServiceId> onSmallServer(long available, long site, long shop) {
        return copies.tooLarge(
                new HostMemory(512 * MIB, available * MIB),
                () -> new TreeMap<>(Map.of(SITE, site * MIB, SHOP, shop * MIB)));
    }
}
