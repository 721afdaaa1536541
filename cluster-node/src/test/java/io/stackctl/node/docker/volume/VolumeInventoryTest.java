package io.stackctl.node.docker.volume;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;

class VolumeInventoryTest {
    @Test
    void volumesOfPluginsAndDevicesAreSharedAndOtherNamedOnesAreLocal() {
        var listing = JsonMapper.shared().readTree("""
                {"Volumes": [
                  {"Name": "nfs", "Driver": "local", "Options": {"type": "nfs", "device": ":/export"}},
                  {"Name": "disk", "Driver": "local", "Options": null},
                  {"Name": "%s", "Driver": "local"},
                  {"Name": "block", "Driver": "rbd:latest"}]}""".formatted("a".repeat(64)));

        assertThat(VolumeInventory.read(listing))
                .isEqualTo(new VolumeInventory.Names(List.of("block", "nfs"), List.of("disk")));
        assertThat(VolumeInventory.read(JsonMapper.shared().readTree("{\"Volumes\": null}")))
                .isEqualTo(new VolumeInventory.Names(List.of(), List.of()));
    }
}
