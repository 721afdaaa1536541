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
        assertThat(new RequestObject("Mode", mode).object("Replicated").count("Replicas"))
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

    @Test
    void networkFieldsWithoutEffectAreReported() throws Exception {
        var request = new RequestObject("Network", Submission.json("""
                {'name':'front','DRIVER':'overlay','Scope':'swarm','CheckDuplicate':true,'EnableIPv4':true,
                 'IPAM':{'Options':{},'Config':[{'Subnet':'10.70.0.0/24','AuxiliaryAddresses':{'a':'10.70.0.9'}}]}}"""));
        assertThat(NetworkReader.read(request).name()).isEqualTo("front");
        assertThat(request.warnings())
                .containsExactly("Network.IPAM.Config.AuxiliaryAddresses is not supported and was ignored");
    }
}
