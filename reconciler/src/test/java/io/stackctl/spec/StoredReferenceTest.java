package io.stackctl.spec;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class StoredReferenceTest {
    private static final String ID = "a1".repeat(32);

    @ParameterizedTest
    @CsvSource({
        "web, web:latest",
        "docker.io/library/web:1, web:1",
        "library/a/b, library/a/b:latest",
        "shop/my__web-2.x:V1, shop/my__web-2.x:V1",
        "Example.com:5000/web, example.com-5000/web:latest"
    })
    void aNameBecomesAPinnedReference(String name, String path) {
        var text = "stackctl.internal/" + path + "@sha256:" + ID;

        assertThat(StoredReference.of(name, ID).map(StoredReference::text)).contains(text);
        assertThat(StoredReference.isEngineName(StoredReference.inEngine(text))).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "Web", "a b", "../web", "web:", "web@sha256:00", "-web", "web\n"})
    void anInvalidNameHasNoReference(String name) {
        assertThat(StoredReference.of(name, ID)).isEmpty();
    }

    @Test
    void aVeryLongNameIsRefused() {
        assertThat(StoredReference.of("a/".repeat(100_000) + "a", ID)).isEmpty();
    }

    @Test
    void otherImagesKeepTheirNames() {
        assertThat(StoredReference.inEngine("web:1@sha256:" + ID)).isEqualTo("web:1@sha256:" + ID);
        assertThat(StoredReference.isEngineName("web:" + ID)).isFalse();
        assertThat(StoredReference.isEngineName("stackctl.internal/web:1")).isFalse();
    }

    @ParameterizedTest
    @CsvSource({
        "stackctl.internal/web:latest@ID, web:latest@a1a1a1a1a1a1",
        "stackctl.internal/web:1@ID, web:1@a1a1a1a1a1a1",
        "example.com:5000/web:latest@ID, example.com:5000/web:latest@a1a1a1a1a1a1",
        "web:1@ID, web:1",
        "web:latest, web:latest",
        "web@ID, web@ID",
        "ID, ID"
    })
    void aDescriptionTellsBuildsApart(String image, String description) {
        assertThat(StoredReference.describe(image.replace("ID", "sha256:" + ID)))
                .isEqualTo(description.replace("ID", "sha256:" + ID));
    }
}
