package io.stackctl.node.control.notify;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.Webhook;
import java.net.URI;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReceiverTypesTest {
    @ParameterizedTest
    @CsvSource(textBlock = """
            SLACK, DISCORD, https://chat.test/api/v10/webhooks/123456789012345678/token?thread_id=1
            SLACK, SLACK, https://chat.test/api/webhooks/123456789012345678/token/slack
            JSON, JSON, https://app.test/api/webhooks/12/token
            JSON, TEAMS, https://a.test:443/powerautomate/automations/direct/workflows/a1/triggers/manual/paths/invoke?sig=x
            JSON, NTFY, https://ntfy.test/alerts?priority=high
            JSON, JSON, https://ntfy.test/alerts?tpl=yes&m=%7B%7B.text%7D%7D
            JSON, JSON, https://app.test
            HEARTBEAT, HEARTBEAT, https://ntfy.test/alive
            """)
    void aUrlIsRecognizedUnlessItAlreadyWorks(Webhook.Type configured, Webhook.Type expected, URI url) {
        assertThat(ReceiverTypes.of(configured, url)).isEqualTo(expected);
    }
}
