package io.stackctl.node.socket;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.HandlerRegistry;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.ServerServiceDefinition;
import java.util.List;

/** Makes {@link DirectCall}s to a server's handlers, through its interceptors. */
final class DirectChannel extends Channel {
    private final ServerServiceDefinition permanentService;
    private final HandlerRegistry dynamicServices;
    private final List<ServerInterceptor> interceptors;

    /** The last of the {@code interceptors} runs first, as in a gRPC server. */
    DirectChannel(
            ServerServiceDefinition permanentService,
            HandlerRegistry dynamicServices,
            List<ServerInterceptor> interceptors) {
        this.permanentService = permanentService;
        this.dynamicServices = dynamicServices;
        this.interceptors = interceptors;
    }

    @Override
    public <Q, R> ClientCall<Q, R> newCall(MethodDescriptor<Q, R> method, CallOptions options) {
        var deadline = options.getDeadline();
        if (method.getType() != MethodDescriptor.MethodType.UNARY || deadline == null) {
            throw new IllegalArgumentException(
                    "a direct call must be unary and have a deadline: " + method.getFullMethodName());
        }
        var handler = handlerOf(method);
        for (var interceptor : interceptors) {
            var next = handler;
            handler = (call, headers) -> interceptor.interceptCall(call, headers, next);
        }
        return new DirectCall<>(method, handler, deadline);
    }

    @SuppressWarnings("unchecked") // Within one process, a method's name determines its message types.
    private <Q, R> ServerCallHandler<Q, R> handlerOf(MethodDescriptor<Q, R> method) {
        var name = method.getFullMethodName();
        var permanent = permanentService.getMethod(name);
        var definition = permanent != null ? permanent : dynamicServices.lookupMethod(name);
        if (definition == null) {
            throw new IllegalArgumentException("the daemon does not serve " + name);
        }
        return (ServerCallHandler<Q, R>) definition.getServerCallHandler();
    }

    @Override
    public String authority() {
        return "localhost";
    }
}
