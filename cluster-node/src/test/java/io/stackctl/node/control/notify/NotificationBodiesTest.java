package io.stackctl.node.control.notify;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.ClusterProblem;
import io.stackctl.cluster.Webhook;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

class NotificationBodiesTest {
    private static final String MARKUP = "` *bold* <!channel> @here <https://example.com|x> &lt; \",\"id\":\"\\";

    private static JsonNode body(Webhook.Type type, boolean resolved, String message) {
        var problem = new ClusterProblem("crash-loop", "crash-loop/s1", 0, "shop_web", "shop", message);
        var bodies = new NotificationBodies(
                "prod",
                "c1",
                new Webhook.Notification("n1", resolved, problem, Instant.parse("2030-01-01T03:00:00.5Z")));
        return JsonMapper.shared().readTree((type == Webhook.Type.SLACK ? bodies.slack() : bodies.json()).toString());
    }

    @Test
    void theJsonFormHasTheDocumentedFields() {
        assertThat(body(Webhook.Type.JSON, true, "exit 1"))
                .isEqualTo(JsonMapper.shared().readTree("""
                {"id": "n1", "status": "resolved", "kind": "crash-loop", "key": "crash-loop/s1", "subject": "shop_web",
                 "stack": "shop", "message": "exit 1", "text": "[prod] Resolved: crash loop: shop_web; was: exit 1",
                 "time": "2030-01-01T03:00:00Z", "cluster": "c1", "webhook": "prod"}
                """));
    }

    @Test
    void theJsonFormKeepsTextAsItIs() {
        var body = body(Webhook.Type.JSON, false, MARKUP);
        assertThat(body.path("message").asString()).isEqualTo(MARKUP);
        assertThat(body.path("id").asString()).isEqualTo("n1");
    }

    @Test
    void textCannotFormatLinkOrMentionInTheSlackForm() {
        assertThat(body(Webhook.Type.SLACK, false, MARKUP).path("text").asString())
                .isEqualTo("[`prod`] Crash loop: `shop_web`: `' *bold* &lt;!channel&gt; @" + Character.toString(0x200b)
                        + "here &lt;https://example.com|x&gt; &amp;lt; \",\"id\":\"\\ `");
    }
}
