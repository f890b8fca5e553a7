package dev.jangada.master.grpc.service;

import dev.jangada.master.replication.Leadership.MasterAddress;
import dev.jangada.master.replication.MasterGroup;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** A group in which the test controls which members respond and when changes complete. */
final class FakeMasterGroup implements MasterGroup {
    final List<String> asked = new ArrayList<>();
    List<String> responding = List.of("m1", "m2", "m3");
    CompletableFuture<Void> change = new CompletableFuture<>();

    @Override
    public CompletableFuture<Void> addMaster(MasterAddress master, String memberId) {
        asked.add("add " + master.id());
        return change;
    }

    @Override
    public CompletableFuture<Void> removeMaster(String id) {
        asked.add("remove " + id);
        return change;
    }

    @Override
    public List<String> responding() {
        return responding;
    }

    @Override
    public boolean hasMember(String memberId) {
        return responding.contains(memberId);
    }

    @Override
    public boolean hasMet(String id, String apiAddress) {
        return false;
    }
}
