package io.stackctl.wire;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.stackctl.wire.proto.FieldFormatOptions;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Finds and removes fields that were added in later Raft log formats, which the proto files mark with {@code (since)}.
 * A reader of an older format rejects a message with such a field, so writers check here first.
 */
public final class FieldFormats {

    /** Caches, per message type, the highest format of any field at any depth. */
    private static final Map<Descriptor, Integer> NEWEST = new ConcurrentHashMap<>();

    private FieldFormats() {}

    /** Returns the name of a set field that readers of {@code format} do not know, or empty if there is none. */
    public static Optional<String> newerField(Message message, int format) {
        return find(message, format, "")
                .map(NewerField::field)
                .map(field -> field.getContainingType().getName().replace("Message", "") + "." + field.getName());
    }

    /** Like {@link #newerField}, but returns where the field is, such as {@code stack.services[shop_web].schedule}. */
    public static Optional<String> pathOfNewerField(Message message, int format) {
        return find(message, format, "").map(NewerField::path);
    }

    private record NewerField(FieldDescriptor field, String path) {}

    private static Optional<NewerField> find(Message message, int format, String prefix) {
        if (newest(message.getDescriptorForType()) <= format) {
            return Optional.empty();
        }
        for (var entry : message.getAllFields().entrySet()) {
            var field = entry.getKey();
            if (since(field) > format) {
                return Optional.of(new NewerField(field, prefix + field.getName()));
            }
            var children = children(field, entry.getValue());
            for (int index = 0; index < children.size(); index++) {
                var child = children.get(index);
                var element = field.isRepeated() ? "[" + label(child, index) + "]" : "";
                var found = find(child, format, prefix + field.getName() + element + ".");
                if (found.isPresent()) {
                    return found;
                }
            }
        }
        return Optional.empty();
    }

    /** Identifies an element of a list by its name, if it has one. */
    private static String label(Message element, int index) {
        var name = element.getDescriptorForType().findFieldByName("name");
        return name != null && element.getField(name) instanceof String text && !text.isEmpty()
                ? text
                : Integer.toString(index);
    }

    /** Returns the message without the fields that readers of {@code format} do not know. */
    @SuppressWarnings("unchecked") // A message's builder builds a message of the same type.
    public static <M extends Message> M withoutNewerFields(M message, int format) {
        if (find(message, format, "").isEmpty()) {
            return message;
        }
        Message.Builder builder = message.toBuilder();
        for (var entry : message.getAllFields().entrySet()) {
            var field = entry.getKey();
            if (since(field) > format) {
                builder.clearField(field);
            } else if (field.getJavaType() == FieldDescriptor.JavaType.MESSAGE
                    && newest(field.getMessageType()) > format) {
                if (field.isRepeated()) {
                    builder.clearField(field);
                    children(field, entry.getValue())
                            .forEach(child -> builder.addRepeatedField(field, withoutNewerFields(child, format)));
                } else {
                    builder.setField(field, withoutNewerFields((Message) entry.getValue(), format));
                }
            }
        }
        return (M) builder.build();
    }

    private static List<? extends Message> children(FieldDescriptor field, Object value) {
        if (field.getJavaType() != FieldDescriptor.JavaType.MESSAGE) {
            return List.of();
        }
        return field.isRepeated()
                ? ((List<?>) value).stream().map(Message.class::cast).toList()
                : List.of((Message) value);
    }

    /** Zero for a field that every supported peer knows. */
    private static int since(FieldDescriptor field) {
        return field.getOptions().getExtension(FieldFormatOptions.since);
    }

    /** Returns the highest format of any field at any depth. */
    static int newest(Descriptor type) {
        var cached = NEWEST.get(type);
        if (cached != null) {
            return cached;
        }
        int newest = newest(type, new HashSet<>());
        NEWEST.put(type, newest);
        return newest;
    }

    private static int newest(Descriptor type, Set<Descriptor> seen) {
        int newest = 0;
        if (seen.add(type)) {
            for (var field : type.getFields()) {
                newest = Math.max(newest, since(field));
                if (field.getJavaType() == FieldDescriptor.JavaType.MESSAGE) {
                    newest = Math.max(newest, newest(field.getMessageType(), seen));
                }
            }
        }
        return newest;
    }
}
