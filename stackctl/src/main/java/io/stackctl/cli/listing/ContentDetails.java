package io.stackctl.cli.listing;

import io.stackctl.cli.client.Responses.StoredContent;
import io.stackctl.cli.client.state.ContentKind;
import io.stackctl.spec.ContentVersion;
import io.stackctl.template.Value;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Optional;

/** The {@code inspect} output of a secret or config. It never includes a secret's content. */
public final class ContentDetails {
    private static final DateTimeFormatter TIME_FORMAT =
            DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss.SSSSSSSSS '+0000 utc'", Locale.ROOT);

    private ContentDetails() {}

    /** Returns the object in the Docker Engine API's format. */
    public static Value.Struct of(ContentKind kind, StoredContent content) {
        var spec = new LinkedHashMap<String, Value>();
        spec.put("Name", Value.of(content.name()));
        spec.put("Labels", Value.of(content.labels()));
        if (kind == ContentKind.CONFIG) {
            spec.put(
                    "Data",
                    Value.of(
                            Base64.getEncoder().encodeToString(content.content().toArray())));
        }
        var contentVersion = Optional.of(content.version()).filter(version -> !version.isEmpty());
        contentVersion
                .map(ContentVersion::new)
                .flatMap(ContentVersion::templating)
                .ifPresent(driver -> {
                    var templating = new LinkedHashMap<String, Value>();
                    templating.put("Name", Value.of(driver));
                    spec.put("Templating", new Value.Struct(templating));
                });
        var fields = new LinkedHashMap<String, Value>();
        fields.put("ID", Value.of(content.id()));
        fields.put("Version", version(content));
        fields.put("CreatedAt", Value.of(content.createdAt().toString()));
        fields.put("UpdatedAt", Value.of(content.createdAt().toString()));
        fields.put("Spec", new Value.Struct(spec));
        fields.put("UsedBy", Value.of(content.usedBy()));
        return Shapes.CONTENT.of(new Value.Struct(fields));
    }

    private static Value version(StoredContent content) {
        var version = new LinkedHashMap<String, Value>();
        version.put("Content", Value.of(content.version()));
        return new Value.Struct(version);
    }

    /** Formats the object like Docker's {@code --pretty}. */
    public static String pretty(ContentKind kind, StoredContent content) {
        var text = new StringBuilder();
        text.append("ID:\t\t\t").append(content.id()).append('\n');
        text.append("Name:\t\t\t").append(content.name()).append('\n');
        if (!content.labels().isEmpty()) {
            text.append("Labels:\n");
            content.labels()
                    .forEach((key, value) -> text.append(" - ")
                            .append(key)
                            .append(value.isEmpty() ? "" : "=" + value)
                            .append('\n'));
        }
        if (kind == ContentKind.SECRET) {
            text.append("Driver:\n");
        }
        text.append("Created at:            \t")
                .append(time(content.createdAt()))
                .append('\n');
        text.append("Updated at:            \t")
                .append(time(content.createdAt()))
                .append('\n');
        if (kind == ContentKind.CONFIG) {
            text.append("Data:\n")
                    .append(new String(content.content().toArray(), java.nio.charset.StandardCharsets.UTF_8));
            text.append('\n');
        }
        return text.toString();
    }

    private static String time(Instant instant) {
        return TIME_FORMAT.format(instant.atOffset(ZoneOffset.UTC));
    }
}
