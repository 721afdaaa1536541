package io.stackctl.text;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SecretMaskingTest {
    @ParameterizedTest
    @ValueSource(
            strings = {"postgres://app:pw@db/app", "redis://:pw@cache", "amqp://a::@mq", "x=1;pass=2", "-----BEGIN KEY"
            })
    void valuesWithAPasswordAreHidden(String value) {
        assertThat(SecretMasking.shouldMask("URL", value)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"https://example.org:8443/@me", "http://app@host:80", "http://a:@host", "a:b@c", "compass=north"
            })
    void othersAreShown(String value) {
        assertThat(SecretMasking.shouldMask("URL", value)).isFalse();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "REDISCLI_AUTH",
                "NEO4J_AUTH",
                "DBPASS",
                "DB_PW",
                "ROOTPW",
                "SLACK_WEBHOOK_URL",
                "APP_KEYS",
                "RABBITMQ_ERLANG_COOKIE",
                "traefik.http.middlewares.a.basicauth.users"
            })
    void namesOfPasswordsAreRecognized(String name) {
        assertThat(SecretMasking.shouldMask(name, "hunter2")).isTrue();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "redis-server --requirepass x",
                "CMD mysqladmin ping --password x",
                "mysqladmin ping -pX",
                "redis-cli -a x ping",
                "{\"user\":\"app\",\"password\":\"x\"}",
                "app:x@tcp(db:3306)/app",
                "https://hooks.example/services/T0/B0/x",
                "curl -H \"Authorization: Basic x\"",
                "curl -u app:x localhost",
                "admin:$apr1$a$b",
                "https://a.example/?api_key=x"
            })
    void embeddedPasswordsAreRecognized(String value) {
        assertThat(SecretMasking.shouldMask("command", value)).isTrue();
    }

    @ParameterizedTest
    @CsvSource({
        "image, keycloak:26@sha256:0123",
        "AUTHOR, ann",
        "KEYCLOAK_URL, http://sso:8080",
        "networks demo_auth, aliases web",
        "command, nginx -g daemon off",
        "LOG_LEVEL, debug"
    })
    void ordinaryFieldsAreShown(String name, String value) {
        assertThat(SecretMasking.shouldMask(name, value)).isFalse();
    }

    @Test
    void theWorkIsLinearInTheLengthOfTheValue() {
        var value = new ReadLimitedText("://" + "a:".repeat(1_000_000));

        assertThat(SecretMasking.shouldMask("URL", value)).isFalse();
        assertThat(value.reads).as("characters read").isGreaterThanOrEqualTo(value.length());
    }

    /** Fails at the first read above the limit, because a quadratic search would run for hours. */
    private static final class ReadLimitedText implements CharSequence {
        private static final long MAX_READS_PER_CHARACTER = 20;

        private final String text;
        private long reads;

        ReadLimitedText(String text) {
            this.text = text;
        }

        @Override
        public char charAt(int index) {
            reads++;
            if (reads > MAX_READS_PER_CHARACTER * length()) {
                throw new AssertionError("more than " + MAX_READS_PER_CHARACTER + " reads per character");
            }
            return text.charAt(index);
        }

        @Override
        public int length() {
            return text.length();
        }

        @Override
        public CharSequence subSequence(int start, int end) {
            return text.subSequence(start, end);
        }

        @Override
        public String toString() {
            return text;
        }
    }
}
