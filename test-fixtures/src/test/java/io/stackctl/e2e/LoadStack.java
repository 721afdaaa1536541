package io.stackctl.e2e;

import io.stackctl.fixtures.Await;
import io.stackctl.fixtures.engine.TestImages;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;

/**
 * A stack that is updated, rolled back and scaled under load, from outside through its published port and from one of
 * its containers by service name.
 */
public final class LoadStack {
    private static final Duration LIMIT = Duration.ofMinutes(1);

    private final Installation host;
    private final String name;
    private final Shape shape;
    private final Load inside;
    private final Load outside;
    private int image;

    /**
     * The parameters of the service under load.
     *
     * @param images images that respond identically; updates alternate between them
     */
    public record Shape(int port, int replicas, int parallelism, List<String> images) {
        public Shape {
            images = List.copyOf(images);
        }
    }

    /** The update order. Rollbacks use the opposite order. */
    public enum Order {
        STOP_FIRST("stop-first"),
        START_FIRST("start-first");

        private final String text;

        Order(String text) {
            this.text = text;
        }

        private Order other() {
            return this == STOP_FIRST ? START_FIRST : STOP_FIRST;
        }

        @Override
        public String toString() {
            return text;
        }
    }

    /** Deploys the stack and starts the load. */
    public LoadStack(Installation host, Path root, String name, Shape shape) throws IOException {
        this.host = host;
        this.name = name;
        this.shape = shape;
        this.inside = Load.in(root);
        deploy(Order.STOP_FIRST);
        this.outside = Load.at(root, shape.port());
        outside.begin();
        inside.begin();
    }

    public void update(Order order) throws IOException {
        image++;
        deploy(order);
    }

    public void rollback() {
        require(host.run("rollback", name));
    }

    public void scale(int to) {
        var service = name + "_web";
        require(host.run("service", "scale", service + "=" + to));
        Await.until(
                "the service has the new replica count",
                LIMIT,
                () -> host.run("service", "ls", "--format", "{{.Name}} {{.Replicas}}")
                        .output()
                        .contains(service + " " + to + "/" + to));
    }

    long responded() {
        return outside.counts().good() + inside.counts().good();
    }

    /** Removes the stack and returns the totals of both clients. */
    public Load.Counts end() throws IOException {
        var counts = outside.end().plus(inside.end());
        require(host.run("rm", name));
        return counts;
    }

    private void deploy(Order order) throws IOException {
        host.write(name + ".yml", file(shape.images().get(image % shape.images().size()), order));
        require(host.run("deploy", "-c", name + ".yml", name));
    }

    private String file(String image, Order order) {
        return """
                services:
                  web:
                    image: %s
                    environment: {LATE: "0.5"}
                    ports: ["127.0.0.1:%d:80"]
                    deploy:
                      replicas: %d
                      update_config: {parallelism: %d, order: %s, monitor: 1s}
                      rollback_config: {parallelism: %d, order: %s, monitor: 1s}
                  client:
                    image: %s
                    command: [%s]
                    volumes: [%s]
                    stop_grace_period: 1s
                """.formatted(
                        image,
                        shape.port(),
                        shape.replicas(),
                        shape.parallelism(),
                        order,
                        shape.parallelism(),
                        order.other(),
                        TestImages.BOX,
                        quoted(Load.command("web", 80)),
                        quoted(inside.mounts()));
    }

    private static String quoted(List<String> words) {
        return words.stream().map(word -> '"' + word + '"').collect(Collectors.joining(", "));
    }

    private static void require(Installation.Ended ended) {
        if (ended.code() != 0) {
            throw new AssertionError(ended.all());
        }
    }
}
