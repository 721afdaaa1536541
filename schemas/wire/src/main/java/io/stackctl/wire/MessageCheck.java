package io.stackctl.wire;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import com.google.protobuf.WireFormat;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Enforces the rules of the proto files that protobuf does not check: a message has no unknown fields, and a singular
 * message field without {@code optional} is present. Enum values and oneof cases are checked where they are read.
 *
 * <p>It scans the serialized message, because protobuf reflection is several times slower.
 */
final class MessageCheck {
    private static final Map<Descriptor, Schema> SCHEMAS = new ConcurrentHashMap<>();

    /**
     * The fields of a message type.
     *
     * @param byTag the fields by tag, which combines the field number and the wire type
     * @param required the fields that must be present
     */
    private record Schema(Map<Integer, FieldDescriptor> byTag, List<FieldDescriptor> required) {
        static Schema of(Descriptor message) {
            var byTag = new HashMap<Integer, FieldDescriptor>();
            message.getFields().forEach(field -> byTag.put(tag(field), field));
            return new Schema(
                    byTag,
                    message.getFields().stream().filter(Schema::isRequired).toList());
        }

        private static int tag(FieldDescriptor field) {
            int type = field.isPacked()
                    ? WireFormat.WIRETYPE_LENGTH_DELIMITED
                    : field.getLiteType().getWireType();
            return field.getNumber() << 3 | type;
        }

        private static boolean isRequired(FieldDescriptor field) {
            return isMessage(field) && !field.isRepeated() && field.getContainingOneof() == null;
        }
    }

    private MessageCheck() {}

    /** Validates the message recursively. */
    static void check(Message message) throws DecodeException {
        try {
            check(message.getDescriptorForType(), message.toByteString().newCodedInput());
        } catch (IOException impossible) {
            throw new IllegalStateException("cannot parse a message that was just serialized", impossible);
        }
    }

    private static void check(Descriptor type, CodedInputStream in) throws IOException, DecodeException {
        var schema = SCHEMAS.computeIfAbsent(type, Schema::of);
        var present = new boolean[schema.required.size()];
        for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
            var field = schema.byTag.get(tag);
            if (field == null) {
                throw DecodeException.fromNewerVersion("a " + type.getName() + " with an unknown field");
            }
            if (isMessage(field)) {
                int outer = in.pushLimit(in.readRawVarint32());
                check(field.getMessageType(), in);
                in.popLimit(outer);
                int required = schema.required.indexOf(field);
                if (required >= 0) {
                    present[required] = true;
                }
            } else {
                in.skipField(tag);
            }
        }
        for (int index = 0; index < present.length; index++) {
            if (!present[index]) {
                throw new DecodeException("a " + type.getName() + " has no "
                        + schema.required.get(index).getName());
            }
        }
    }

    private static boolean isMessage(FieldDescriptor field) {
        return field.getJavaType() == FieldDescriptor.JavaType.MESSAGE;
    }
}
