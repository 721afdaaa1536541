package io.stackctl.cli.commands.dashboard;

import java.io.IOException;
import java.util.List;

/** A stack named shop with a service of every kind, whose {@code api} service can be released. */
final class ShopStack {
    private static final String COMPOSE = """
            services:
              web:
                image: shop/web:1.4
                ports: ["8080:80"]
                deploy: {replicas: 2, update_config: {monitor: 1ms}}
              api:
                image: %s
                healthcheck: %s
                deploy:
                  replicas: 3
                  restart_policy: {delay: 1h}
                  resources: {limits: {memory: 256M}}
                  update_config: {order: start-first, monitor: 1ms, failure_action: pause}
                  rollback_config: {monitor: 1ms}
              db:
                image: postgres:17
                volumes: ["data:/var/lib/postgresql/data"]
                deploy: {update_config: {monitor: 1ms}}
              backup:
                image: postgres:17
                x-schedule: 0 3 1 1 *
                deploy: {mode: replicated-job}
            volumes:
              data:
            """;

    private static final String UNCHECKED = "{disable: true}";

    private final Dashboard dashboard;

    ShopStack(Dashboard dashboard) throws IOException {
        this.dashboard = dashboard;
        List.of("shop/web:1.4", "shop/api:2.0", "shop/api:2.1", "shop/api:2.2", "postgres:17")
                .forEach(dashboard.cluster().engine()::addImage);
        dashboard.deploy("shop", COMPOSE.formatted("shop/api:2.0", UNCHECKED));
    }

    /** Releases a version whose first task logs an error and exits before it is healthy, so that all three old tasks keep running. */
    void releaseCrashingVersion() throws IOException {
        dashboard.deploy(
                "shop",
                COMPOSE.formatted("shop/api:2.1", "{test: [CMD, ready]}"),
                "--detach",
                "-m",
                "Add the payment provider");
        var task = dashboard.startingTask("shop_api", "shop/api:2.1");
        var engine = dashboard.cluster().engine();
        engine.write(task, "loading configuration", false);
        engine.write(task, "fatal: PAYMENT_URL is not set", true);
        for (int frame = 1; frame <= 12; frame++) {
            engine.write(task, "    at load (/srv/loader.js:" + frame + ":1)", true);
        }
        engine.exit(task, 1);
    }

    /** Releases a working version to one of the three tasks. */
    void releaseCanary() throws IOException {
        dashboard.deploy("shop", COMPOSE.formatted("shop/api:2.2", UNCHECKED), "--canary", "1");
    }
}
