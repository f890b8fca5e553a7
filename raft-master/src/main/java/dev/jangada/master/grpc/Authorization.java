package dev.jangada.master.grpc;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import dev.jangada.core.state.Job;
import dev.jangada.master.privacy.Redaction;
import dev.jangada.protocol.Errors;
import dev.jangada.protocol.Transport;
import dev.jangada.protocol.v1.ChangeGrantRequest;
import dev.jangada.protocol.v1.ClientGrpc;
import dev.jangada.protocol.v1.ErrorCode;
import dev.jangada.protocol.v1.GrantFact;
import dev.jangada.protocol.v1.NewMaster;
import dev.jangada.security.Access;
import dev.jangada.security.Identity;
import dev.jangada.security.Role;
import dev.jangada.security.Security;
import io.grpc.BindableService;
import io.grpc.Context;
import io.grpc.Contexts;
import io.grpc.ForwardingServerCall;
import io.grpc.ForwardingServerCallListener;
import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.ServerMethodDefinition;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.cert.CertificateException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Authenticates each gRPC call and checks it against the {@link Access} table before any message is read. Thread-safe.
 *
 * <p>If a caller's certificate is revoked, expires or loses its CA, its open streams are closed at their next message.
 * This interceptor also passes every response to a client through {@link Redaction}, so that no service can forget to.
 */
public final class Authorization implements ServerInterceptor {
    /**
     * The header that names the caller on whose behalf a master calls, as {@code ISSUED URI}. It is accepted only from
     * masters.
     */
    public static final Metadata.Key<String> ON_BEHALF =
            Metadata.Key.of("jangada-on-behalf", Metadata.ASCII_STRING_MARSHALLER);

    private static final Logger AUDIT = LoggerFactory.getLogger("dev.jangada.Audit");
    private static final Set<String> AUDITED = Set.of(
            "SubmitJob",
            "RerunJob",
            "CancelJob",
            "PauseJob",
            "SetJobPriority",
            "RemoveUploads",
            "ResumeJob",
            "DrainWorker",
            "ResumeWorker",
            "TransferLeadership",
            "ChangeMasters",
            "ChangeGrant",
            "Revoke");
    private static final Context.Key<Identity> CALLER = Context.key("caller");

    private final Security security;
    private final Predicate<Identity> isRevoked;
    private final Function<String, Optional<String>> submitters;
    private final CallQuotas quotas = new CallQuotas(System::nanoTime);

    /** Creates the interceptor. {@code submitters} finds the submitter of a job by its id, or by that of a step. */
    public Authorization(
            Security security, Predicate<Identity> isRevoked, Function<String, Optional<String>> submitters) {
        this.submitters = submitters;
        this.security = security;
        this.isRevoked = isRevoked;
    }

    Security security() {
        return security;
    }

    /** Returns the caller of the current call, or empty in a cluster without certificates. */
    public static Optional<Identity> caller() {
        return Optional.ofNullable(CALLER.get());
    }

    /** Throws unless {@code caller} submitted the job or is an operator. */
    public static void requireOwner(Optional<Identity> caller, Job job) {
        String submitter = job.spec().origin().submitter();
        if (caller.isPresent() && !caller.get().owns(submitter)) {
            throw Errors.exception(
                    ErrorCode.FORBIDDEN,
                    job + " is not a job of " + caller.get().name() + ": ask "
                            + (submitter.isEmpty() ? "" : submitter + " or ") + "an operator");
        }
    }

    /** Throws unless {@code caller} is an operator. */
    public static void requireOperator(Optional<Identity> caller, String action) {
        if (caller.isPresent() && caller.get().role() != Role.OPERATE) {
            throw Errors.exception(ErrorCode.FORBIDDEN, "only an operator may " + action + ": ask an operator");
        }
    }

    /** Returns the key of {@code method} in the {@link Access} table. */
    public static String accessKey(MethodDescriptor<?, ?> method) {
        return method.getFullMethodName().replace("jangada.v1.", "");
    }

    /** Throws if {@code caller} is revoked or may not make {@code call}. */
    public void require(Identity caller, String call) {
        if (isRevoked.test(caller)) {
            throw Errors.exception(
                    ErrorCode.UNAUTHENTICATED,
                    "the certificate of " + caller + " is revoked: ask an operator for a new one");
        }
        Optional<String> refusal = Access.refusal(caller, call);
        if (refusal.isPresent()) {
            throw Errors.exception(ErrorCode.FORBIDDEN, refusal.get());
        }
    }

    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
        Optional<Identity> caller;
        try {
            caller = identify(call, headers);
            caller.ifPresent(known -> require(known, accessKey(call.getMethodDescriptor())));
            caller.filter(Identity::isPerson).ifPresent(person -> {
                quotas.begin(person.name());
                Context.current().addListener(ended -> quotas.end(person.name()), Runnable::run);
            });
        } catch (StatusRuntimeException e) {
            call.close(e.getStatus(), Objects.requireNonNull(e.getTrailers()));
            return new ServerCall.Listener<>() {};
        }
        if (caller.isEmpty()) {
            return next.startCall(call, headers);
        }
        AuthenticatedCall<Q, A> guarded = new AuthenticatedCall<>(call, headers, caller.get());
        return guarded.listen(
                Contexts.interceptCall(Context.current().withValue(CALLER, caller.get()), guarded, headers, next));
    }

    private Optional<Identity> identify(ServerCall<?, ?> call, Metadata headers) {
        if (security.credentials().isEmpty()) {
            byte[] shown = Objects.toString(headers.get(Transport.SECRET), "").getBytes(StandardCharsets.UTF_8);
            if (!MessageDigest.isEqual(shown, security.secret().getBytes(StandardCharsets.UTF_8))) {
                throw Errors.exception(ErrorCode.UNAUTHENTICATED, "an embedded master serves only its own process");
            }
            return Optional.empty();
        }
        try {
            Identity peer = security.credentials()
                    .get()
                    .verify(Objects.requireNonNull(call.getAttributes().get(Grpc.TRANSPORT_ATTR_SSL_SESSION)));
            String behalf = headers.get(ON_BEHALF);
            if (behalf == null || peer.role() != Role.MASTER) {
                return Optional.of(peer);
            }
            String[] words = behalf.split(" ", 2);
            return Optional.of(
                    Identity.parse(words[1], Long.parseLong(words[0])).orElseThrow());
        } catch (CertificateException e) {
            throw Errors.exception(ErrorCode.UNAUTHENTICATED, String.valueOf(e.getMessage()));
        }
    }

    /**
     * A call by an authenticated caller. Its lock prevents a revocation from closing the call in the middle of a
     * message.
     */
    private final class AuthenticatedCall<Q, A> extends ForwardingServerCall.SimpleForwardingServerCall<Q, A> {
        private final Metadata headers;
        private final Identity caller;
        private final boolean isAudited;
        private final StringBuilder objects = new StringBuilder();
        private String requestedJob = "";
        private long checkedAt = System.nanoTime();
        private boolean isClosed;
        private volatile boolean isCutOff;

        AuthenticatedCall(ServerCall<Q, A> call, Metadata headers, Identity caller) {
            super(call);
            this.headers = headers;
            this.caller = caller;
            this.isAudited = AUDITED.contains(call.getMethodDescriptor().getBareMethodName());
        }

        /**
         * Returns whether the message may pass. The certificate is checked again at most once per second, because
         * workers send many messages.
         */
        private synchronized boolean passes(Object message) {
            if (System.nanoTime() - checkedAt > TimeUnit.SECONDS.toNanos(1)) {
                checkedAt = System.nanoTime();
                try {
                    require(identify(this, headers).orElseThrow(), accessKey(getMethodDescriptor()));
                } catch (StatusRuntimeException e) {
                    isCutOff = true;
                    close(e.getStatus(), Objects.requireNonNull(e.getTrailers()));
                }
            }
            if (isAudited && message instanceof Message fields) {
                fields.getAllFields().forEach((field, value) -> {
                    String id = value instanceof NewMaster master
                            ? master.getId()
                            : value instanceof String text ? text : "";
                    if (field.getName().matches("job|worker|to|add|remove|subject|digest")
                            && id.matches("[\\w./-]{1,120}")) {
                        objects.append(' ').append(field.getName()).append('=').append(id);
                    }
                });
            }
            if (message instanceof ChangeGrantRequest change) {
                GrantFact grant = change.getGrant();
                // A location that the call refuses may hold a password.
                String location = grant.getLocation().matches("[^@\\p{Cntrl}]{0,500}") ? grant.getLocation() : "...";
                objects.append(" %s=%s user=%s path=%s"
                        .formatted(
                                change.getRemove() ? "revoke" : "grant",
                                grant.getRight(),
                                grant.getUser().matches(Identity.NAME) ? grant.getUser() : "...",
                                location));
            }
            return !isClosed;
        }

        private boolean isOfClient() {
            return ClientGrpc.SERVICE_NAME.equals(getMethodDescriptor().getServiceName());
        }

        private synchronized void noteJob(Object request) {
            if (isOfClient() && request instanceof Message fields) {
                FieldDescriptor job = fields.getDescriptorForType().findFieldByName("job");
                requestedJob = job != null && fields.getField(job) instanceof String id ? id : "";
            }
        }

        @Override
        public synchronized void sendHeaders(Metadata response) {
            if (!isClosed) {
                super.sendHeaders(response);
            }
        }

        @Override
        @SuppressWarnings("unchecked") // the filtered message has the same type
        public synchronized void sendMessage(A message) {
            if (passes(message)) {
                super.sendMessage(
                        isOfClient()
                                ? (A) new Redaction(caller, submitters, requestedJob).of((Message) message)
                                : message);
            }
        }

        @Override
        public synchronized void close(Status status, Metadata trailers) {
            if (isClosed) {
                return;
            }
            isClosed = true;
            String result = isAudited
                    ? Errors.detailOf(status.asException(trailers))
                            .map(why -> why.getCode().name())
                            .orElse(status.getCode().name())
                    : "";
            if (isAudited && !result.equals("NOT_LEADER")) {
                AUDIT.info(
                        "who={} from={} call={}{} result={}",
                        caller,
                        RefusalInterceptor.host(this),
                        getMethodDescriptor().getBareMethodName(),
                        objects,
                        result);
            }
            super.close(status, trailers);
        }

        ServerCall.Listener<Q> listen(ServerCall.Listener<Q> service) {
            return new ForwardingServerCallListener.SimpleForwardingServerCallListener<>(service) {
                @Override
                public void onMessage(Q message) {
                    if (passes(message)) {
                        noteJob(message);
                        super.onMessage(message);
                    }
                }

                @Override
                public void onComplete() {
                    if (isCutOff) {
                        super.onCancel(); // the service sees a cancellation
                    } else {
                        super.onComplete();
                    }
                }
            };
        }
    }

    /** Checks that every call of some services has a rule. */
    public static void requireAccessRules(List<BindableService> services) {
        for (BindableService service : services) {
            for (ServerMethodDefinition<?, ?> method : service.bindService().getMethods()) {
                String row = accessKey(method.getMethodDescriptor());
                if (!Access.table().containsKey(row)) {
                    throw new IllegalStateException(
                            row + " has no rule in the Access table: add the roles that may call it");
                }
            }
        }
    }
}
