package dev.jangada.master.leader.message;

import dev.jangada.core.StepId;
import dev.jangada.core.TaskKind;
import dev.jangada.core.WorkerRef;
import dev.jangada.core.collection.MapOutputChange;
import dev.jangada.core.state.ClusterState;
import dev.jangada.core.state.Step;
import dev.jangada.core.state.Task;
import dev.jangada.core.state.Worker;
import dev.jangada.master.codec.IdCodec;
import dev.jangada.protocol.HeldOutputsCodec;
import dev.jangada.protocol.v1.HeldOutputs;
import dev.jangada.protocol.v1.MapOutputs;
import dev.jangada.protocol.v1.WorkerLocation;
import dev.jangada.protocol.v1.WorkerToken;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Builds and caches the messages that list map outputs. When the reduce stage of a large job starts, a thousand workers
 * may need the same long list, so each list is built once per round. An instance is used during one read of the state,
 * under its lock.
 */
public final class MapOutputLists {
    /** About 200 KB per message, which is enough for most jobs. */
    private static final int MAX_OUTPUTS_PER_MESSAGE = 100_000;

    private final ClusterState state;
    private final Map<CacheKey, List<MapOutputs>> lists = new HashMap<>();
    private final Map<WorkerToken, WorkerLocation> locations = new HashMap<>();

    private final List<WorkerToken> suspected;

    private record CacheKey(StepId step, long version) {}

    public MapOutputLists(ClusterState state) {
        this.state = state;
        this.suspected =
                state.suspected().stream().map(Worker::ref).map(IdCodec::encode).toList();
    }

    /** Returns the suspected workers, sorted by id. */
    public List<WorkerToken> suspected() {
        return suspected;
    }

    /**
     * Adds the changes to a step's map outputs since {@code version} to {@code out}.
     *
     * @param located the workers whose addresses the recipient knows; addresses sent by this call are added
     */
    public void addChanges(Step step, long version, Set<WorkerToken> located, DirectiveBuilder out) {
        for (MapOutputs list : lists.computeIfAbsent(new CacheKey(step.id(), version), since -> make(step, version))) {
            List<WorkerLocation> unknown = new ArrayList<>();
            for (HeldOutputs held : list.getHeldList()) {
                WorkerLocation location = locations.get(held.getHolder());
                if (location != null && located.add(held.getHolder())) {
                    unknown.add(location);
                }
            }
            out.mapOutputs(
                    unknown.isEmpty()
                            ? list
                            : list.toBuilder().addAllWorkers(unknown).build());
        }
    }

    /** Adds the current locations of {@code workers} to {@code out}, for the readers of a step. */
    public void addLocations(StepId step, Set<WorkerRef> workers, DirectiveBuilder out) {
        MapOutputs.Builder places = MapOutputs.newBuilder().setJob(step.value());
        workers.forEach(worker -> places.addWorkers(locate(state, worker)));
        out.mapOutputs(places.build());
    }

    private List<MapOutputs> make(Step step, long version) {
        List<MapOutputChange> changes = step.mapOutputsSince(version);
        List<MapOutputs> all = new ArrayList<>();
        long known = version;
        int at = 0;
        do {
            List<MapOutputChange> some = changes.subList(at, Math.min(changes.size(), at + MAX_OUTPUTS_PER_MESSAGE));
            at += some.size();
            long upTo = at == changes.size() ? step.mapOutputsVersion() : lastChange(step, some.get(some.size() - 1));
            all.add(make(some)
                    .setJob(step.id().value())
                    .setFromVersion(known)
                    .setToVersion(upTo)
                    .build());
            known = upTo;
        } while (at < changes.size());
        return all;
    }

    private MapOutputs.Builder make(List<MapOutputChange> changes) {
        MapOutputs.Builder list = MapOutputs.newBuilder();
        Map<WorkerRef, HeldOutputsCodec.Encoder> held = new LinkedHashMap<>();
        List<MapOutputChange> byMap = new ArrayList<>(changes);
        byMap.sort(Comparator.comparingInt(MapOutputChange::map));
        for (MapOutputChange change : byMap) {
            if (change.lost()) {
                list.addLost(change.map());
            } else {
                held.computeIfAbsent(change.worker(), this::packer).add(change.map(), change.attempt());
            }
        }
        held.values().forEach(packer -> list.addHeld(packer.encode()));
        held.keySet().stream()
                .filter(holder -> state.holder(holder).isEmpty())
                .forEach(holder -> list.addDeparted(IdCodec.encode(holder)));
        return list;
    }

    private HeldOutputsCodec.Encoder packer(WorkerRef holder) {
        WorkerToken token = IdCodec.encode(holder);
        locations.computeIfAbsent(token, unknown -> locate(state, holder));
        return new HeldOutputsCodec.Encoder(token);
    }

    private static long lastChange(Step step, MapOutputChange change) {
        return step.stage(TaskKind.MAP)
                .flatMap(maps -> maps.task(change.map()))
                .map(Task::lastChange)
                .orElseThrow();
    }

    /** A suspected or drained worker keeps its address, because it may continue in the same epoch. */
    static WorkerLocation locate(ClusterState state, WorkerRef holder) {
        WorkerToken token = IdCodec.encode(holder);
        Worker worker = state.worker(holder.worker())
                .filter(known -> known.ref().equals(holder) && (known.state().keepsOutputs() || known.isDrained()))
                .orElse(null);
        if (worker == null) {
            return WorkerLocation.newBuilder()
                    .setWorker(token)
                    .setAddress(HeldOutputsCodec.NO_ADDRESS)
                    .build();
        }
        return WorkerLocation.newBuilder()
                .setWorker(token)
                .setAddress(worker.profile().address())
                .setHostId(worker.profile().hostId())
                .setDirectory(worker.profile().directory())
                .build();
    }
}
