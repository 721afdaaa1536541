package io.stackctl.inspect;

import io.stackctl.cluster.Bytes;
import io.stackctl.spec.ContentVersion;
import io.stackctl.template.Value;
import java.time.Instant;
import java.util.Base64;
import java.util.Optional;
import java.util.SortedMap;

/** Renders a secret or config in Engine API format. A secret's content is never included. */
public final class ContentDetails {
    private ContentDetails() {}

    /** {@code content} is present only for a config. */
    public static Fields of(
            String id,
            String name,
            ContentVersion version,
            SortedMap<String, String> labels,
            Optional<Bytes> content,
            Instant createdAt) {
        var spec = new Fields().text("Name", name).put("Labels", Value.of(labels));
        content.ifPresent(bytes -> spec.text("Data", Base64.getEncoder().encodeToString(bytes.toArray())));
        version.templating().ifPresent(driver -> spec.object("Templating", new Fields().text("Name", driver)));
        return new Fields()
                .text("ID", id)
                .text("CreatedAt", createdAt.toString())
                .text("UpdatedAt", createdAt.toString())
                .object("Spec", spec);
    }
}
