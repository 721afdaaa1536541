package io.stackctl.convert;

import io.stackctl.compose.model.Located;
import io.stackctl.spec.Namespace;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** A stack's namespace, which provides the name prefix and label for its objects. */
record StackScope(String stack) {
    /** The service label that holds the image as written in the file, before a tag or digest is added. */
    static final String IMAGE_LABEL = "com.docker.stack.image";

    String name(String key) {
        return stack + "_" + key;
    }

    /** The name given in the file, or the key with the stack's prefix. */
    String name(String key, Optional<Located<String>> explicitName) {
        return explicitName.map(Located::value).orElseGet(() -> name(key));
    }

    SortedMap<String, String> labels(SortedMap<String, String> userLabels) {
        SortedMap<String, String> labels = new TreeMap<>(userLabels);
        labels.put(Namespace.LABEL, stack);
        return labels;
    }

    /** Returns the labels without the automatic namespace label. */
    SortedMap<String, String> userLabels(SortedMap<String, String> labels) {
        SortedMap<String, String> userLabels = new TreeMap<>(labels);
        userLabels.remove(Namespace.LABEL, stack);
        return userLabels;
    }
}
