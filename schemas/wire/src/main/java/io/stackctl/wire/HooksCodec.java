package io.stackctl.wire;

import io.stackctl.spec.Hooks;
import io.stackctl.wire.proto.HookMessage;
import io.stackctl.wire.proto.HooksMessage;

/** Converts lifecycle hooks to and from messages. */
final class HooksCodec {
    private HooksCodec() {}

    static HooksMessage toMessage(Hooks hooks) {
        var message = HooksMessage.newBuilder();
        hooks.preStart().forEach(hook -> message.addPreStart(toMessage(hook)));
        hooks.postStart().forEach(hook -> message.addPostStart(toMessage(hook)));
        hooks.preStop().forEach(hook -> message.addPreStop(toMessage(hook)));
        return message.build();
    }

    private static HookMessage toMessage(Hooks.Hook hook) {
        var message = HookMessage.newBuilder()
                .addAllCommand(hook.command())
                .addAllEnvironment(hook.environment())
                .setPrivileged(hook.privileged());
        hook.image().ifPresent(message::setImage);
        hook.user().ifPresent(message::setUser);
        hook.workingDirectory().ifPresent(message::setWorkingDirectory);
        return message.build();
    }

    static Hooks read(HooksMessage message) {
        return new Hooks(
                message.getPreStartList().stream().map(HooksCodec::read).toList(),
                message.getPostStartList().stream().map(HooksCodec::read).toList(),
                message.getPreStopList().stream().map(HooksCodec::read).toList());
    }

    private static Hooks.Hook read(HookMessage message) {
        return new Hooks.Hook(
                message.getCommandList(),
                Decoding.when(message.hasImage(), message.getImage()),
                Decoding.when(message.hasUser(), message.getUser()),
                Decoding.when(message.hasWorkingDirectory(), message.getWorkingDirectory()),
                message.getEnvironmentList(),
                message.getPrivileged());
    }
}
