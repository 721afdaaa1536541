package io.stackctl.yaml;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Predicate;

/**
 * Maps the scalars of a tree, reusing unchanged subtrees. Uses an explicit stack because a deep tree could overflow the
 * call stack.
 */
public final class ScalarMapper {
    private final Predicate<Yaml.Scalar> selector;
    private final BiFunction<YamlPath, Yaml.Scalar, Yaml> function;
    private final Deque<Frame> stack = new ArrayDeque<>();

    private ScalarMapper(Predicate<Yaml.Scalar> selector, BiFunction<YamlPath, Yaml.Scalar, Yaml> function) {
        this.selector = selector;
        this.function = function;
    }

    /**
     * Returns the tree with the function applied to selected scalars.
     *
     * @param selector selects the scalars to map
     */
    public static Yaml map(
            Yaml root, Predicate<Yaml.Scalar> selector, BiFunction<YamlPath, Yaml.Scalar, Yaml> function) {
        return new ScalarMapper(selector, function).map(root);
    }

    /** A collection being traversed. */
    private static final class Frame {
        private final Yaml original;
        private final Iterator<Yaml.Entry> children;
        private final List<Yaml> mapped = new ArrayList<>();
        private String step = "";
        private boolean changed;

        Frame(Yaml.Mapping mapping) {
            original = mapping;
            children = mapping.entries().values().iterator();
        }

        Frame(Yaml.Sequence sequence) {
            original = sequence;
            children = sequence.items().stream()
                    .map(item -> new Yaml.Entry(new Yaml.Key("", item.span()), item))
                    .iterator();
        }

        Yaml next() {
            Yaml.Entry child = children.next();
            step = original instanceof Yaml.Sequence ? "" : child.key().name();
            return child.value();
        }

        /** Returns the path step to the current child. */
        String step() {
            return original instanceof Yaml.Sequence ? Integer.toString(mapped.size()) : step;
        }

        @SuppressWarnings("ReferenceEquality") // An identity check detects whether the child was replaced.
        void put(Yaml child, Yaml replaced) {
            mapped.add(replaced);
            changed |= child != replaced;
        }

        Yaml close() {
            if (!changed) {
                return original;
            }
            return switch (original) {
                case Yaml.Mapping mapping -> {
                    List<Yaml.Entry> entries = new ArrayList<>();
                    Iterator<Yaml> values = mapped.iterator();
                    mapping.entries()
                            .values()
                            .forEach(entry -> entries.add(new Yaml.Entry(entry.key(), values.next())));
                    yield Yaml.Mapping.of(entries, mapping.span());
                }
                case Yaml.Sequence sequence -> new Yaml.Sequence(mapped, sequence.span());
                case Yaml.Scalar scalar -> scalar;
            };
        }
    }

    private Yaml map(Yaml root) {
        if (root instanceof Yaml.Scalar scalar) {
            return scalar(scalar);
        }
        enter(root);
        while (true) {
            Frame current = stack.element();
            if (current.children.hasNext()) {
                Yaml child = current.next();
                if (child instanceof Yaml.Scalar scalar) {
                    current.put(scalar, scalar(scalar));
                } else {
                    enter(child);
                }
                continue;
            }
            stack.pop();
            Yaml finished = current.close();
            if (stack.isEmpty()) {
                return finished;
            }
            stack.element().put(current.original, finished);
        }
    }

    private Yaml scalar(Yaml.Scalar scalar) {
        return selector.test(scalar) ? function.apply(path(), scalar) : scalar;
    }

    private YamlPath path() {
        YamlPath path = YamlPath.ROOT;
        for (Iterator<Frame> outermostFirst = stack.descendingIterator(); outermostFirst.hasNext(); ) {
            path = path.child(outermostFirst.next().step());
        }
        return path;
    }

    private void enter(Yaml node) {
        switch (node) {
            case Yaml.Mapping mapping -> stack.push(new Frame(mapping));
            case Yaml.Sequence sequence -> stack.push(new Frame(sequence));
            case Yaml.Scalar _ -> {} // scalars are mapped by the caller
        }
    }
}
