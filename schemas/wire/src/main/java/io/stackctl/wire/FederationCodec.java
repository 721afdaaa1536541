package io.stackctl.wire;

import io.stackctl.cluster.ClientId;
import io.stackctl.cluster.Federation;
import io.stackctl.cluster.TrustRule;
import io.stackctl.wire.proto.TokenExchangeMessage;
import io.stackctl.wire.proto.TrustMessage;
import io.stackctl.wire.proto.TrustProviderMessage;
import io.stackctl.wire.proto.TrustRuleMessage;

/**
 * Converts OIDC trust rules, and the records of tokens already exchanged for client certificates, to and from messages.
 */
public final class FederationCodec {
    private FederationCodec() {}

    static void write(Federation federation, TrustMessage.Builder message) {
        federation.rules().forEach(rule -> message.addRules(toMessage(rule)));
        federation
                .exchanges()
                .forEach(exchange -> message.addExchanges(TokenExchangeMessage.newBuilder()
                        .setToken(exchange.token())
                        .setRule(exchange.rule())
                        .setClient(exchange.client().value())
                        .setUntil(Scalars.toMessage(exchange.until()))));
    }

    static Federation read(TrustMessage message) throws DecodeException {
        return new Federation(
                Decoding.each(message.getRulesList(), FederationCodec::rule),
                Decoding.each(message.getExchangesList(), FederationCodec::exchange));
    }

    private static Federation.Exchange exchange(TokenExchangeMessage message) throws DecodeException {
        return new Federation.Exchange(
                message.getToken(),
                message.getRule(),
                new ClientId(message.getClient()),
                Scalars.fromMessage(message.getUntil()));
    }

    public static TrustRuleMessage toMessage(TrustRule rule) {
        var message = TrustRuleMessage.newBuilder()
                .setName(rule.name())
                .setProvider(
                        switch (rule.provider()) {
                            case GITHUB -> TrustProviderMessage.TRUST_PROVIDER_GITHUB;
                            case GITLAB -> TrustProviderMessage.TRUST_PROVIDER_GITLAB;
                        })
                .setIssuer(rule.issuer())
                .setRepositoryId(rule.repositoryId())
                .setGrant(TrustCodec.toMessage(rule.grant()))
                .setLife(Scalars.toMessage(rule.life()))
                .addAllEvents(rule.events());
        rule.workflow().ifPresent(message::setWorkflow);
        rule.ref().ifPresent(message::setRef);
        rule.environment().ifPresent(message::setEnvironment);
        return message.build();
    }

    public static TrustRule rule(TrustRuleMessage message) throws DecodeException {
        var provider = switch (message.getProvider()) {
            case TRUST_PROVIDER_GITHUB -> TrustRule.Provider.GITHUB;
            case TRUST_PROVIDER_GITLAB -> TrustRule.Provider.GITLAB;
            case TRUST_PROVIDER_UNSPECIFIED, UNRECOGNIZED ->
                throw new DecodeException("a trust rule has an unknown provider");
        };
        return new TrustRule(
                message.getName(),
                provider,
                message.getIssuer(),
                message.getRepositoryId(),
                Decoding.when(message.hasRef(), message.getRef()),
                Decoding.when(message.hasEnvironment(), message.getEnvironment()),
                TrustCodec.grant(message.getGrant()),
                Scalars.fromMessage(message.getLife()),
                message.getEventsList(),
                Decoding.when(message.hasWorkflow(), message.getWorkflow()));
    }
}
