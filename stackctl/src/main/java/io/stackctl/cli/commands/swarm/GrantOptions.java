package io.stackctl.cli.commands.swarm;

import io.stackctl.cli.framework.CommandException;
import io.stackctl.cluster.Grant;
import io.stackctl.policy.Permission;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.Option;

/** The options that set a client's role and permissions. */
public final class GrantOptions {
    @Option(
            names = "--role",
            paramLabel = "view|deploy|admin",
            description = "What the client may do: read its stacks, also change them, or everything")
    private String role = "";

    @Option(
            names = "--stack",
            paramLabel = "PATTERN",
            description = "Stack that the role applies to, where * matches any text; repeatable (default for view: *)")
    private List<String> stacks = new ArrayList<>();

    @Option(
            names = "--allow",
            paramLabel = "KIND=VALUE",
            description =
                    "Allow the deploy role one thing that it is otherwise refused, e.g. network=proxy; repeatable")
    private List<String> allowances = new ArrayList<>();

    boolean hasRole() {
        return !role.isEmpty();
    }

    /** Returns the admin grant if no option was given. */
    Grant grant() throws CommandException {
        if (!hasRole() && !stacks.isEmpty()) {
            throw CommandException.error("--stack needs --role deploy or --role view");
        }
        var parsedRole = !hasRole()
                ? Grant.Role.ADMIN
                : Stream.of(Grant.Role.values())
                        .filter(candidate -> candidate.text().equals(role))
                        .findFirst()
                        .orElseThrow(() -> CommandException.error(
                                "invalid role \"" + role + "\": expected view, deploy or admin"));
        var grant = new Grant(
                parsedRole, parsedRole == Grant.Role.VIEW && stacks.isEmpty() ? List.of("*") : stacks, allowances);
        var problem = grant.problem().or(() -> Permission.problem(allowances));
        if (problem.isPresent()) {
            throw CommandException.error(problem.get());
        }
        return grant;
    }
}
