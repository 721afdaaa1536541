package io.stackctl.cli.client.connection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stackctl.wire.tls.PemBlock;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClientCertificateTest {
    private static String block(String label, String text) {
        return PemBlock.write(label, text.getBytes(StandardCharsets.UTF_8));
    }

    @ParameterizedTest(name = "{1}")
    @CsvSource({
        "'', is not a client certificate: it must contain",
        "'-----BEGIN CERTIFICATE-----\nAAAA\n-----END CERTIFICATE-----', is corrupt",
        "'-----BEGIN CERTIFICATE-----\n=\n-----END CERTIFICATE-----', is corrupt",
        "'-----BEGIN PRIVATE KEY-----\nAAAA\n-----END PRIVATE KEY-----', is corrupt",
        "'-----BEGIN RSA PRIVATE KEY-----\nAAAA\n-----END RSA PRIVATE KEY-----', it contains a PEM block of type RSA PRIVATE KEY",
    })
    void whatIsNoneIsNamed(String text, String reason) {
        assertThatThrownBy(() -> ClientCertificate.parse(text, "ci.pem"))
                .isInstanceOf(ClusterException.class)
                .hasMessageStartingWith("ci.pem ")
                .hasMessageContaining(reason);
    }

    @Test
    void aKeyIsReadBackAndNeverPrinted() {
        var key = ClientKey.create();
        var text = ClientCertificate.text(
                "for people", key, block(PemBlock.CERTIFICATE, "c"), block(PemBlock.CERTIFICATE, "r"));
        assertThat(text).startsWith("# for people\n-----BEGIN CERTIFICATE-----\n");
        var blocks = PemBlock.read(text);
        assertThat(blocks).extracting(PemBlock::label).containsExactly("CERTIFICATE", "PRIVATE KEY", "CERTIFICATE");
        assertThat(PemBlock.write(PemBlock.KEY, blocks.get(1).bytes())).isEqualTo(key.privateKey());
        assertThat(blocks.toString())
                .doesNotContain(Base64.getEncoder().encodeToString(blocks.get(1).bytes()));
    }
}
