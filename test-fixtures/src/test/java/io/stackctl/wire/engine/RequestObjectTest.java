package io.stackctl.wire.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.JsonNodeFactory;

/** Tests parsing what Engine API clients actually send, including undocumented spellings. */
class RequestObjectTest {
    /** The Python SDK sends {@code replicated}. */
    @Test
    void aFieldMayBeginWithASmallLetter() throws Exception {
        var mode = JsonNodeFactory.instance.objectNode();
        mode.putObject("replicated").put("Replicas", 2);
        assertThat(new RequestObject("Mode", mode).part("Replicated").count("Replicas"))
                .isEqualTo(2);
    }

    @Test
    void theDocumentedNameWinsAndLabelsStayAsTheyAre() throws Exception {
        var spec = JsonNodeFactory.instance.objectNode();
        spec.put("name", "other").put("Name", "web");
        spec.putObject("Labels").put("traefik.enable", "true");
        var part = new RequestObject("ServiceSpec", spec);
        assertThat(part.text("Name")).isEqualTo("web");
        assertThat(part.pairs("Labels")).containsExactly(Map.entry("traefik.enable", "true"));
    }
}
