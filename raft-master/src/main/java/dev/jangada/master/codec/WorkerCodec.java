package dev.jangada.master.codec;

import dev.jangada.core.command.WorkerProfile;
import dev.jangada.protocol.v1.WorkerDetails;

/** Converts a worker's profile to and from protobuf. */
public final class WorkerCodec {
    private WorkerCodec() {}

    public static WorkerDetails encode(WorkerProfile profile) {
        return WorkerDetails.newBuilder()
                .setAddress(profile.address())
                .setHostId(profile.hostId())
                .setDirectory(profile.directory())
                .setSlots(profile.slots())
                .setVersion(profile.version())
                .setPreemptible(profile.isPreemptible())
                .build();
    }

    public static WorkerProfile decode(WorkerDetails details) throws MalformedMessageException {
        return MalformedMessageException.checked(
                "worker details",
                () -> new WorkerProfile(
                        details.getAddress(),
                        details.getHostId(),
                        details.getDirectory(),
                        details.getSlots(),
                        details.getVersion(),
                        details.getPreemptible()));
    }
}
