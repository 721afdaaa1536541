package io.stackctl.cli.client.training;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;

/** Builds messages that have only their mandatory fields, so that the training needs no change when a message grows. */
final class SampleMessages {
    /** The value of every text: the name of the stack and the ID of each object. */
    static final String NAME = "train";

    private SampleMessages() {}

    /** Sets each field that is neither optional nor repeated, and the first alternative of each choice. */
    static <B extends Message.Builder> B filled(B builder) {
        for (var field : builder.getDescriptorForType().getFields()) {
            if (isMandatory(field)) {
                builder.setField(field, value(builder, field));
            }
        }
        return builder;
    }

    private static boolean isMandatory(FieldDescriptor field) {
        if (field.isRepeated() || field.toProto().getProto3Optional()) {
            return false;
        }
        var choice = field.getContainingOneof();
        return choice == null || choice.getField(0).equals(field);
    }

    private static Object value(Message.Builder parent, FieldDescriptor field) {
        return switch (field.getJavaType()) {
            case INT -> 1;
            case LONG -> 1L;
            case FLOAT -> 1f;
            case DOUBLE -> 1d;
            case BOOLEAN -> false;
            case STRING -> NAME;
            case BYTE_STRING -> ByteString.EMPTY;
            // The first value of each enum is "unspecified".
            case ENUM -> field.getEnumType().getValues().get(1);
            case MESSAGE -> filled(parent.newBuilderForField(field)).build();
        };
    }
}
