package io.stackctl.node.control.oidc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.nimbusds.jwt.JWTClaimsSet;
import io.stackctl.cluster.Grant;
import io.stackctl.cluster.TrustRule;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class JobTokenTest {
    private static final List<TrustRule> RULES = List.of(
            rule("review", TrustRule.Provider.GITHUB, Grant.Role.VIEW, "", ""),
            rule("main", TrustRule.Provider.GITHUB, Grant.Role.DEPLOY, "refs/heads/main", ""),
            rule("tags", TrustRule.Provider.GITHUB, Grant.Role.DEPLOY, "refs/tags/v*", ""),
            rule("production", TrustRule.Provider.GITHUB, Grant.Role.DEPLOY, "", "production"),
            rule("lab", TrustRule.Provider.GITLAB, Grant.Role.DEPLOY, "refs/heads/main", ""));

    private static TrustRule rule(
            String name, TrustRule.Provider provider, Grant.Role role, String ref, String environment) {
        return new TrustRule(
                name,
                provider,
                provider.issuer(),
                42,
                Optional.of(ref).filter(text -> !text.isEmpty()),
                Optional.of(environment).filter(text -> !text.isEmpty()),
                new Grant(role, List.of("shop"), List.of()),
                TrustRule.LIFE,
                List.of(),
                Optional.empty());
    }

    private static JobToken token(TrustRule.Provider provider, String claims) {
        var builder = new JWTClaimsSet.Builder().issuer(provider.issuer());
        for (var claim : claims.split(" ", -1)) {
            builder.claim(claim.substring(0, claim.indexOf('=')), claim.substring(claim.indexOf('=') + 1));
        }
        return new JobToken(builder.build(), Instant.EPOCH);
    }

    private static String github(String claims) throws TokenException {
        return token(TrustRule.Provider.GITHUB, "repository_id=42 " + claims)
                .rule(RULES, "")
                .name();
    }

    @Test
    void theMatchingRuleWithTheHighestRoleApplies() throws TokenException {
        assertThat(github("ref=refs/heads/main")).isEqualTo("main");
        assertThat(github("ref=refs/heads/main-old")).isEqualTo("review");
        assertThat(github("ref=refs/tags/v1.2")).isEqualTo("tags");
        assertThat(github("ref=refs/heads/x environment=production")).isEqualTo("production");
        assertThat(github("ref=refs/heads/x environment=staging")).isEqualTo("review");
        assertThat(github("ref=refs/heads/main event_name=pull_request_target")).isEqualTo("review");
    }

    @Test
    void equalRolesNeedAChoice() throws TokenException {
        var token = token(TrustRule.Provider.GITHUB, "repository_id=42 ref=refs/heads/main environment=production");

        assertThatThrownBy(() -> token.rule(RULES, ""))
                .hasMessageContaining("main and production")
                .hasMessageContaining("--rule");
        assertThat(token.rule(RULES, "review").name()).isEqualTo("review");
        assertThatThrownBy(() -> token.rule(RULES, "tags")).hasMessageContaining("does not accept");
    }

    @Test
    void onlyTheRepositoryWithTheIdAtTheIssuerMatches() throws TokenException {
        var main = "project_id=42 ref=main ref_path=refs/heads/main";
        assertThat(token(TrustRule.Provider.GITLAB, main).rule(RULES, "").name())
                .isEqualTo("lab");

        for (var token : List.of(
                token(TrustRule.Provider.GITHUB, "repository_id=421 repository=acme/shop ref=refs/heads/main"),
                token(TrustRule.Provider.GITHUB, main),
                token(TrustRule.Provider.GITLAB, "repository_id=42 ref=refs/heads/main"),
                token(TrustRule.Provider.GITLAB, "project_id=42 ref=main ref_path=refs/tags/main"),
                token(TrustRule.Provider.GITLAB, main + " job_project_id=7"),
                token(TrustRule.Provider.GITLAB, main + " pipeline_source=merge_request_event"))) {
            assertThatThrownBy(() -> token.rule(RULES, ""))
                    .as("%s", token)
                    .hasMessageContaining("no rule accepts this job");
        }
    }

    private static boolean accepts(TrustRule.Provider provider, String claims) {
        var rule = new TrustRule(
                "strict",
                provider,
                provider.issuer(),
                42,
                Optional.empty(),
                Optional.empty(),
                Grant.ADMIN,
                TrustRule.LIFE,
                List.of("push", "schedule"),
                Optional.of(provider.exampleWorkflow()));
        try {
            return token(provider, claims).rule(List.of(rule), "").equals(rule);
        } catch (TokenException _) {
            return false;
        }
    }

    @Test
    void aGithubJobMustHaveAListedEventAndTheRepositorysOwnWorkflow() {
        var github = TrustRule.Provider.GITHUB;
        var job = "repository_id=42 repository=acme/shop ";
        var workflow = "workflow_ref=acme/shop/.github/workflows/deploy.yml@refs/heads/main";
        assertThat(List.of("push", "schedule", "workflow_run", "issue_comment", "pull_request_target", ""))
                .filteredOn(event -> accepts(github, job + workflow + " event_name=" + event))
                .containsExactly("push", "schedule");
        assertThat(accepts(github, job + workflow)).isFalse();
        assertThat(List.of(
                        "job_" + workflow,
                        workflow.replace("deploy", "bot"),
                        workflow.replace("acme", "other"),
                        workflow.replace("@", "@x.yml@"),
                        workflow.replace(
                                "deploy.yml@refs/heads/",
                                "bot.yml@refs/heads/acme/shop/.github/workflows/deploy.yml@refs/")))
                .noneMatch(other -> accepts(github, job + "event_name=push " + other));
    }

    @Test
    void aGitlabJobMustHaveAListedSourceAndTheProjectsOwnPipelineFile() {
        var gitlab = TrustRule.Provider.GITLAB;
        var job = "project_id=42 project_path=acme/shop pipeline_source=";
        var file = " ci_config_ref_uri=gitlab.com/acme/shop//.gitlab-ci.yml@refs/heads/main";
        assertThat(accepts(gitlab, job + "push" + file)).isTrue();
        assertThat(List.of(
                        "push",
                        "trigger" + file,
                        "push" + file.replace(".gitlab-ci", "child"),
                        "push" + file.replace("/acme", "/other/acme")))
                .noneMatch(other -> accepts(gitlab, job + other));
    }

    @Test
    void aRuleWithoutEventsAcceptsWhatItAlwaysDid() throws TokenException {
        assertThat(github("ref=refs/heads/main event_name=workflow_run")).isEqualTo("main");
    }
}
