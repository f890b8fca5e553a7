package dev.jangada.master.grpc;

import dev.jangada.master.replication.AppliedCore;
import dev.jangada.master.replication.Leadership;
import dev.jangada.master.replication.Leadership.MasterAddress;
import dev.jangada.master.replication.ReplicatedCore;
import dev.jangada.protocol.v1.ResponseHeader;

/** Builds the headers of responses. */
public final class ResponseHeaders {
    private ResponseHeaders() {}

    /** Returns the header of a response that reflects the log up to {@code place}. */
    public static ResponseHeader at(String clusterId, ReplicatedCore core, AppliedCore.LogPosition place) {
        Leadership here = core.leadership();
        return ResponseHeader.newBuilder()
                .setClusterId(clusterId)
                .setMaster(here.self())
                .setTerm(place.term())
                .setIndex(Math.max(0, place.index()))
                .setLeaderId(here.leader().map(MasterAddress::id).orElse(""))
                .addAllMasterAddresses(here.masters().stream()
                        .map(MasterAddress::apiAddress)
                        .filter(address -> !address.isEmpty())
                        .toList())
                .build();
    }
}
