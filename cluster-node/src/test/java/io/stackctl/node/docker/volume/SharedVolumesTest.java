package io.stackctl.node.docker.volume;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;

class SharedVolumesTest {
    @Test
    void volumesOfPluginsAndDevicesAreShared() {
        var listing = JsonMapper.shared().readTree("""
                {"Volumes": [
                  {"Name": "nfs", "Driver": "local", "Options": {"type": "nfs", "device": ":/export"}},
                  {"Name": "disk", "Driver": "local", "Options": null},
                  {"Name": "block", "Driver": "rbd:latest"}]}""");

        assertThat(SharedVolumes.read(listing)).containsExactly("block", "nfs");
        assertThat(SharedVolumes.read(JsonMapper.shared().readTree("{\"Volumes\": null}")))
                .isEmpty();
    }
}
