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
    private final Predicate<Yaml.Scalar> concerned;
    private final BiFunction<YamlPath, Yaml.Scalar, Yaml> function;
    private final Deque<Open> open = new ArrayDeque<>();

    private ScalarMapper(Predicate<Yaml.Scalar> concerned, BiFunction<YamlPath, Yaml.Scalar, Yaml> function) {
        this.concerned = concerned;
        this.function = function;
    }

    /**
     * Returns the tree with the function applied to selected scalars.
     *
     * @param concerned selects the scalars to map
     */
    public static Yaml map(
            Yaml root, Predicate<Yaml.Scalar> concerned, BiFunction<YamlPath, Yaml.Scalar, Yaml> function) {
        return new ScalarMapper(concerned, function).map(root);
    }

    /** A collection being traversed. */
    private static final class Open {
        private final Yaml before;
        private final Iterator<Yaml.Entry> children;
        private final List<Yaml> done = new ArrayList<>();
        private String step = "";
        private boolean changed;

        Open(Yaml.Mapping mapping) {
            before = mapping;
            children = mapping.entries().values().iterator();
        }

        Open(Yaml.Sequence sequence) {
            before = sequence;
            children = sequence.items().stream()
                    .map(item -> new Yaml.Entry(new Yaml.Key("", item.span()), item))
                    .iterator();
        }

        Yaml next() {
            Yaml.Entry child = children.next();
            step = before instanceof Yaml.Sequence ? "" : child.key().name();
            return child.value();
        }

        /** Returns the path step to the current child. */
        String step() {
            return before instanceof Yaml.Sequence ? Integer.toString(done.size()) : step;
        }

        @SuppressWarnings("ReferenceEquality") // An identity check detects whether the child was replaced.
        void put(Yaml child, Yaml replaced) {
            done.add(replaced);
            changed |= child != replaced;
        }

        Yaml close() {
            if (!changed) {
                return before;
            }
            return switch (before) {
                case Yaml.Mapping mapping -> {
                    List<Yaml.Entry> entries = new ArrayList<>();
                    Iterator<Yaml> values = done.iterator();
                    mapping.entries()
                            .values()
                            .forEach(entry -> entries.add(new Yaml.Entry(entry.key(), values.next())));
                    yield Yaml.Mapping.of(entries, mapping.span());
                }
                case Yaml.Sequence sequence -> new Yaml.Sequence(done, sequence.span());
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
            Open current = open.element();
            if (current.children.hasNext()) {
                Yaml child = current.next();
                if (child instanceof Yaml.Scalar scalar) {
                    current.put(scalar, scalar(scalar));
                } else {
                    enter(child);
                }
                continue;
            }
            open.pop();
            Yaml finished = current.close();
            if (open.isEmpty()) {
                return finished;
            }
            open.element().put(current.before, finished);
        }
    }

    private Yaml scalar(Yaml.Scalar scalar) {
        return concerned.test(scalar) ? function.apply(path(), scalar) : scalar;
    }

    private YamlPath path() {
        YamlPath path = YamlPath.ROOT;
        for (Iterator<Open> outermostFirst = open.descendingIterator(); outermostFirst.hasNext(); ) {
            path = path.child(outermostFirst.next().step());
        }
        return path;
    }

    private void enter(Yaml node) {
        switch (node) {
            case Yaml.Mapping mapping -> open.push(new Open(mapping));
            case Yaml.Sequence sequence -> open.push(new Open(sequence));
            case Yaml.Scalar _ -> {} // scalars are mapped by the caller
        }
    }
}
