package io.stackctl.cli.commands.swarm;

import io.stackctl.cli.commands.doctor.TrustRuleChecks;
import io.stackctl.cli.framework.AcceptOption;
import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.CommandException;
import io.stackctl.cli.framework.ExitCode;
import io.stackctl.cli.framework.GrantOptions;
import io.stackctl.cluster.Grant;
import io.stackctl.cluster.TrustRule;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code stackctl swarm trust add}. */
@Command(
        description = "Accept the OIDC tokens of a repository's CI jobs",
        footerHeading = "%nExamples:%n",
        footer = {
            "  stackctl swarm trust add shop --provider github --repository-id 123456 --ref refs/heads/main --event push --workflow .github/workflows/deploy.yml --role deploy --stack shop",
            "  stackctl swarm trust add shop-review --provider gitlab --issuer https://gitlab.example.com --repository-id 42 --role view --stack shop",
            "",
            "A matching job gets a certificate with stackctl swarm trust login. Managers must be able to reach the issuer over HTTPS."
        })
public final class AddTrustRuleCommand implements Callable<Integer> {
    /**
     * The usual events whose jobs get a token only if someone with write access caused them. A pull request from a fork gets
     * none. On GitLab, a rule with a ref already rejects the pipelines of unmerged code.
     */
    private static final List<String> TRUSTED_GITHUB_EVENTS = List.of(
            "push",
            "pull_request",
            "merge_group",
            "release",
            "create",
            "delete",
            "deployment",
            "schedule",
            "workflow_dispatch",
            "repository_dispatch");

    private final CommandContext context;

    @Parameters(paramLabel = "NAME", description = "Name of the rule")
    private String name = "";

    @Option(
            names = "--provider",
            required = true,
            paramLabel = "github|gitlab",
            description = "CI system that issues the tokens")
    private TrustRule.Provider provider = TrustRule.Provider.GITHUB;

    @Option(
            names = "--repository-id",
            required = true,
            paramLabel = "ID",
            description = "Numeric ID of the GitHub repository or GitLab project")
    private String repository = "";

    @Option(
            names = "--issuer",
            paramLabel = "URL",
            description = "Issuer of a self-hosted provider (default: that of github.com or gitlab.com)")
    private Optional<String> issuer = Optional.empty();

    @Option(
            names = "--ref",
            paramLabel = "REF",
            description = "Accept only jobs for this Git ref, e.g. refs/heads/main or 'refs/tags/v*'")
    private Optional<String> ref = Optional.empty();

    @Option(
            names = "--environment",
            paramLabel = "NAME",
            description = "Accept only jobs that deploy to this environment")
    private Optional<String> environment = Optional.empty();

    @Option(
            names = "--event",
            paramLabel = "EVENT",
            split = ",",
            description =
                    "Accept only jobs that one of these events triggered, e.g. push; on GitLab, the pipeline source "
                            + "(default: any, except that a deploy or admin rule for GitHub gets a list without those that outsiders can trigger)")
    private List<String> events = new ArrayList<>();

    @Option(
            names = "--workflow",
            paramLabel = "PATH",
            description =
                    "Accept only jobs of this file in the repository, e.g. .github/workflows/deploy.yml or .gitlab-ci.yml")
    private Optional<String> workflow = Optional.empty();

    @Option(
            names = "--valid",
            paramLabel = "DURATION",
            description = "Validity period of each certificate, from 5m to 12h (default: 1h)")
    private Optional<Duration> lifetime = Optional.empty();

    @Mixin
    private final GrantOptions grant = new GrantOptions();

    @Mixin
    private final AcceptOption accept = new AcceptOption();

    public AddTrustRuleCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws Exception {
        var rule = rule();
        try (var client = context.connect()) {
            var digest = accept.submit(context, accepted -> client.trustRules().add(rule, accepted));
            TrustRuleChecks.risks(rule).forEach(risk -> context.printNotice("Warning: " + risk + "."));
            context.printNotice("Jobs need STACKCTL_HOST=tcp://MANAGER and STACKCTL_CA_DIGEST=" + digest);
        }
        context.printLine(name);
        return ExitCode.SUCCESS.number();
    }

    private TrustRule rule() throws CommandException {
        if (!repository.matches("\\d{1,18}")) {
            throw CommandException.error(
                    "invalid --repository-id " + repository
                            + ": expected the numeric ID, because a name can pass to another owner. "
                            + "On GitHub, run: gh api repos/OWNER/NAME --jq .id. GitLab shows it in the project's general settings");
        }
        if (!grant.hasRole()) {
            throw CommandException.error("specify what jobs may do with --role view, deploy or admin");
        }
        var rule = new TrustRule(
                name,
                provider,
                issuer.orElse(provider.issuer()),
                Long.parseLong(repository),
                ref,
                environment,
                grant.grant(),
                lifetime.orElse(TrustRule.LIFE),
                acceptedEvents(),
                workflow);
        var problem = rule.problem();
        if (problem.isPresent()) {
            throw CommandException.error(problem.get());
        }
        return rule;
    }

    private List<String> acceptedEvents() throws CommandException {
        boolean needsDefault = events.isEmpty()
                && provider == TrustRule.Provider.GITHUB
                && grant.grant().role() != Grant.Role.VIEW;
        return needsDefault ? TRUSTED_GITHUB_EVENTS : events.stream().distinct().toList();
    }
}
