package io.stackctl.node.backup.restic;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.json.JsonMapper;

/**
 * Parses the output of {@code restic snapshots --json} in bounded memory. Anyone who can write to the repository
 * controls that output.
 */
final class SnapshotList {
    private static final int OBJECT_BYTES = 100;
    private static final int REFERENCE_BYTES = 8;

    /** Interned strings, because most tags repeat. */
    private final Map<String, String> strings = new HashMap<>();

    private long bytes;

    private SnapshotList() {}

    /** Empty if the output is not a complete list. */
    static Optional<List<Restic.Snapshot>> read(InputStream output) throws IOException {
        var list = new SnapshotList();
        var snapshots = new ArrayList<Restic.Snapshot>();
        try (var json = JsonMapper.shared().createParser(output)) {
            if (json.nextToken() == null) {
                return Optional.empty();
            }
            while (json.nextToken() == JsonToken.START_OBJECT) {
                snapshots.add(list.snapshot(json));
            }
            output.transferTo(OutputStream.nullOutputStream());
            return Optional.of(snapshots);
        } catch (JacksonException _) {
            return Optional.empty();
        }
    }

    private Restic.Snapshot snapshot(JsonParser json) throws IOException {
        var id = "";
        var tags = new ArrayList<String>();
        for (var field = json.nextName(); field != null; field = json.nextName()) {
            if (json.nextToken() == JsonToken.START_ARRAY && field.equals("tags")) {
                while (json.nextToken() == JsonToken.VALUE_STRING) {
                    tags.add(intern(json.getString()));
                }
            } else if (field.equals("id")) {
                id = intern(json.getString());
            } else {
                json.skipChildren();
            }
        }
        return new Restic.Snapshot(id, tags);
    }

    private String intern(String text) throws IOException {
        var existing = strings.putIfAbsent(text, text);
        bytes += existing == null ? OBJECT_BYTES + text.length() : REFERENCE_BYTES;
        if (bytes > ResticLimits.MAX_LISTING_BYTES) {
            throw new IOException("the repository has too many snapshots to list; remove some with `restic forget`");
        }
        return existing == null ? text : existing;
    }
}
