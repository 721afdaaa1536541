package io.stackctl.cli.framework;

import io.stackctl.cluster.Grant;
import io.stackctl.cluster.Trust;
import io.stackctl.policy.Permission;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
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

    public boolean hasRole() {
        return !role.isEmpty();
    }

    /** Whether any of the options was given. */
    public boolean isGiven() {
        return hasRole() || !stacks.isEmpty() || !allowances.isEmpty();
    }

    /** Returns the grant that the options state, or empty if none of them was given. */
    public Optional<Grant> stated() throws CommandException {
        return isGiven() ? Optional.of(grant()) : Optional.empty();
    }

    /** Returns the grant of the valid certificates that a new one renews. There is no default role. */
    public static Grant inherited(String name, List<Trust.Client> renewed) throws CommandException {
        List<Grant> grants =
                renewed.stream().map(Trust.Client::grant).distinct().toList();
        if (grants.size() == 1) {
            return grants.getFirst();
        }
        throw CommandException.error(
                (grants.isEmpty()
                                ? "there is no valid certificate named " + name + " to take the role from"
                                : "the certificates named " + name + " have different permissions")
                        + ": specify --role view, --role deploy with --stack, or --role admin, which equals root on every node");
    }

    /** The caller has checked that an option was given. */
    public Grant grant() throws CommandException {
        if (!hasRole()) {
            throw CommandException.error(
                    stacks.isEmpty() ? "--allow needs --role deploy" : "--stack needs --role deploy or --role view");
        }
        var parsedRole = Stream.of(Grant.Role.values())
                .filter(candidate -> candidate.text().equals(role))
                .findFirst()
                .orElseThrow(
                        () -> CommandException.error("invalid role \"" + role + "\": expected view, deploy or admin"));
        var grant = new Grant(
                parsedRole, parsedRole == Grant.Role.VIEW && stacks.isEmpty() ? List.of("*") : stacks, allowances);
        var problem = grant.problem().or(() -> Permission.problem(allowances));
        if (problem.isPresent()) {
            throw CommandException.error(problem.get());
        }
        return grant;
    }
}
