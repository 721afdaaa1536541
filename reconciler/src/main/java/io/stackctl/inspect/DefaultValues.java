package io.stackctl.inspect;

import java.util.function.Function;

/** Whether a rendered spec includes default values. */
public enum DefaultValues {
    SHOWN,
    /** Omits defaults, as swarm mode does unless they are requested. This makes lists a third shorter. */
    LEFT_OUT;

    <T> Fields object(Fields fields, String name, T value, T usual, Function<T, Fields> object) {
        return this == LEFT_OUT && value.equals(usual) ? fields : fields.object(name, object.apply(value));
    }
}
