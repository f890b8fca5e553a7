package dev.jangada.master.grpc.service;

import dev.jangada.common.DataSetNames;
import dev.jangada.core.LogFormat;
import dev.jangada.core.access.Grant;
import dev.jangada.core.command.Command;
import dev.jangada.core.state.ClusterState;
import dev.jangada.master.codec.Codecs;
import dev.jangada.master.codec.MalformedMessageException;
import dev.jangada.master.codec.RightsCodec;
import dev.jangada.master.grpc.Authorization;
import dev.jangada.master.grpc.RequestGuard;
import dev.jangada.master.grpc.Responses;
import dev.jangada.master.leader.LeaderSession;
import dev.jangada.master.text.JournalText;
import dev.jangada.protocol.Errors;
import dev.jangada.protocol.v1.ChangeGrantRequest;
import dev.jangada.protocol.v1.ErrorCode;
import dev.jangada.protocol.v1.GrantFact;
import dev.jangada.protocol.v1.GrantsResponse;
import dev.jangada.protocol.v1.ListGrantsRequest;
import dev.jangada.protocol.v1.Rights;
import dev.jangada.security.Identity;
import dev.jangada.security.Role;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Lists and changes the grants, and finds the rights of a caller. Thread-safe. */
public final class GrantCalls {
    /** Says why no grant applies in the first log format. */
    public static final String NOT_UPGRADED =
            "grants apply only once all masters are upgraded and running, so until then every user may name any path";

    private static final String NO_USERS =
            "this cluster does not use certificates, so everyone who can reach it may do everything";

    private final RequestGuard guard;
    private final StateQueries queries;
    private final String warehouse;

    GrantCalls(RequestGuard guard, StateQueries queries, String warehouse) {
        this.guard = guard;
        this.queries = queries;
        this.warehouse = warehouse;
    }

    /** Returns the rights of the caller of the current call, or empty if nothing restricts it. */
    public static Optional<Rights> ofCaller(RequestGuard guard, String warehouse) {
        return Authorization.caller()
                .filter(user -> user.role() != Role.OPERATE)
                .flatMap(user -> guard.core()
                        .read(state -> state.rightsOf(user.name()))
                        .map(rights -> RightsCodec.encode(rights, user.principal(), warehouse)));
    }

    CompletableFuture<GrantsResponse> list(ListGrantsRequest request) {
        Optional<Identity> caller = Authorization.caller();
        return queries.read(request.getHeader(), at -> response(at, caller));
    }

    private static GrantsResponse response(StateQueries.ReadContext at, Optional<Identity> caller) {
        return GrantsResponse.newBuilder()
                .setHeader(at.header())
                .addAllGrants(at.state().grants().all().stream()
                        .map(Codecs.GRANT::encode)
                        .toList())
                .setUnenforced(unenforced(at.state(), caller).orElse(""))
                .build();
    }

    private static Optional<String> unenforced(ClusterState state, Optional<Identity> caller) {
        return caller.isEmpty()
                ? Optional.of(NO_USERS)
                : Optional.of(NOT_UPGRADED).filter(any -> state.format() == LogFormat.FIRST);
    }

    CompletableFuture<GrantsResponse> change(ChangeGrantRequest request) throws MalformedMessageException {
        LeaderSession leader = guard.leader(request.getHeader());
        Optional<Identity> caller = Authorization.caller();
        Grant grant = Codecs.GRANT.decode(normalized(request.getGrant()));
        Optional<String> problem = grant.problem(); // The log must not get a URI with a password.
        if (problem.isPresent()) {
            throw new MalformedMessageException(problem.get());
        }
        queries.readApplied(leader, at -> unenforced(at.state(), caller).or(() -> missing(at.state(), grant, request)))
                .ifPresent(why -> {
                    throw Errors.exception(ErrorCode.WRONG_STATE, why);
                });
        return leader.submit(new Command.ChangeAccess(caller.orElseThrow().name(), grant, !request.getRemove()))
                .thenApply(Responses::accepted)
                .thenApply(decided -> queries.readApplied(leader, at -> response(at, caller)));
    }

    /** An operator who removes a grant that does not exist must not believe that the access has ended. */
    private static Optional<String> missing(ClusterState state, Grant removed, ChangeGrantRequest request) {
        return !request.getRemove() || state.grants().of(removed.user()).contains(removed)
                ? Optional.empty()
                : Optional.of(state.grants().all().stream()
                        .filter(other -> other.includes(removed))
                        .findFirst()
                        .map(other -> "there is no such grant, but " + JournalText.of(other) + ": revoke that one")
                        .orElse("there is no such grant: 'jangada access list' shows them"));
    }

    /** Gives equal locations one spelling, so that a grant can be removed in any of them. */
    private GrantFact normalized(GrantFact grant) throws MalformedMessageException {
        String location = grant.getLocation();
        if (location.startsWith(DataSetNames.PREFIX)) {
            String name = location.substring(DataSetNames.PREFIX.length());
            if (warehouse.isEmpty() || !DataSetNames.isName(name)) {
                throw new MalformedMessageException(
                        "that is not a data set in the masters' --warehouse: name its directory instead");
            }
            location = warehouse + "/" + name;
        }
        return grant.toBuilder()
                .setLocation(location.replaceFirst("^(?i:s3a?):", "s3:").replaceFirst("(?<=[^/:])/++$", ""))
                .build();
    }
}
