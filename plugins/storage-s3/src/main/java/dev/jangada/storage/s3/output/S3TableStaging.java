package dev.jangada.storage.s3.output;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.jangada.storage.ChangePlan;
import dev.jangada.storage.ChangePlan.Output;
import dev.jangada.storage.ChangePlan.Swap;
import dev.jangada.storage.Manifest;
import dev.jangada.storage.OutputArea;
import dev.jangada.storage.PartSummary;
import dev.jangada.storage.StorageException;
import dev.jangada.storage.TableFiles.StoredFile;
import dev.jangada.storage.TableStaging;
import dev.jangada.storage.s3.client.OpenUpload;
import dev.jangada.storage.s3.client.S3Location;
import dev.jangada.storage.s3.client.S3Objects;
import dev.jangada.storage.s3.client.S3Uploads;
import dev.jangada.storage.s3.output.PendingUploadStore.CommittedUpload;
import dev.jangada.storage.support.JsonFile;
import dev.jangada.storage.support.ManifestJson;
import dev.jangada.storage.support.ParallelRequests;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import software.amazon.awssdk.services.s3.model.HeadObjectResponse;

/**
 * The private objects of a job that changes a table in S3. Thread-safe.
 *
 * <p>A plan makes objects visible only by completing uploads, each of which completes at most once. It deletes only
 * keys that it has listed, and only if they still have their ETags. New parts have the job's tag in their names, so a
 * delayed process finds nothing of a later job to change.
 */
final class S3TableStaging implements TableStaging {
    private static final JsonFile<Steps> FILE =
            new JsonFile<>(Steps.class, JsonFile.Style.COMPACT, "write the job's partitions again");

    private final S3Table table;
    private final S3OutputLayout layout;
    private final S3Objects objects;
    private final S3Uploads uploads;
    private final PendingUploadStore pendingUploads;
    private final S3OutputArea area;

    /** The stored form of a plan: the manifests to rewrite, and then the directories to replace. */
    private record Steps(List<Marker> manifests, List<Step> swaps) {
        Stream<Marker> markers() {
            return Stream.concat(
                    manifests.stream(),
                    swaps.stream().flatMap(swap -> Stream.concat(swap.claims().stream(), swap.markers().stream())));
        }
    }

    /**
     * A small object that the plan writes.
     *
     * @param replaces for a claim, the ETag of the old one; otherwise, and if there is none, an empty string
     */
    private record Marker(OpenUpload upload, String content, String replaces) {}

    /** The lists of one directory, in the order in which they take effect. */
    private record Step(List<Marker> claims, List<StoredFile> old, List<Part> parts, List<Marker> markers) {}

    private record Part(OpenUpload upload, int attempt) {}

    S3TableStaging(S3Table table, S3OutputLayout layout) {
        this.table = table;
        this.layout = layout;
        this.objects = table.objects();
        this.uploads = new S3Uploads(objects);
        this.pendingUploads = new PendingUploadStore(layout, objects);
        this.area = new S3OutputArea(layout, objects, S3PublishStep::passed);
    }

    @Override
    public OutputArea area() {
        return area;
    }

    /** The job's record has no uploads. It comes last, so that a delayed plan attempt cannot open a closed job. */
    @Override
    public void prepare(byte[] intent) throws StorageException {
        area.checkPlace();
        area.checkIsNoObject();
        byte[] record = new PendingUploads(List.of()).encode();
        if (objects.head(layout.jobRecord()).isEmpty()) {
            objects.putOnce(layout.intent(), intent);
            objects.putOnce(layout.jobRecord(), record);
        }
        if (objects.overwrites(layout.jobRecord(), record)) {
            discard();
            throw area.unconditional("If-None-Match", "choose an output elsewhere");
        }
    }

    @Override
    public Optional<byte[]> intent() throws StorageException {
        return objects.get(layout.intent());
    }

    @Override
    public void close() throws StorageException {
        objects.delete(layout.intent());
    }

    private List<CommittedUpload> winners(Manifest committed) throws StorageException {
        return OutputObjects.of(committed, layout, pendingUploads).published();
    }

    @Override
    public List<PartSummary> files(Manifest committed) throws StorageException {
        return winners(committed).stream().map(CommittedUpload::file).toList();
    }

    @Override
    public void store(String id, ChangePlan plan, Manifest committed) throws StorageException {
        Map<String, Part> parts = winners(committed).stream()
                .collect(Collectors.toMap(
                        winner -> winner.file().name(),
                        winner -> new Part(winner.upload(), winner.file().attempt())));
        List<Swap> swaps = new ArrayList<>(List.of(new Swap("", plan.strays(), plan.top())));
        swaps.addAll(plan.swaps());
        Steps steps = new Steps(each(plan.shortened(), this::manifest), each(swaps, swap -> step(swap, parts)));
        objects.putOnce(layout.change(id), FILE.encode(steps));
        checkNotLost(steps);
    }

    private Step step(Swap swap, Map<String, Part> uploaded) throws StorageException {
        Map<String, StoredFile> old = new LinkedHashMap<>();
        swap.old().forEach(file -> old.put(file.name(), file));
        List<Marker> claims = new ArrayList<>();
        List<Part> parts = new ArrayList<>();
        List<Marker> markers = new ArrayList<>();
        for (Output output : swap.added()) {
            String claim = output.name(S3OutputLayout.CLAIM);
            StoredFile oldClaim = old.remove(claim);
            claims.add(marker(claim, layout.mark(), oldClaim == null ? "" : oldClaim.version()));
            output.manifest()
                    .parts()
                    .forEach(part -> parts.add(Objects.requireNonNull(uploaded.get(output.name(part.name())))));
            markers.add(manifest(output));
            markers.add(marker(output.name(OutputArea.SUCCESS), layout.mark(), ""));
            // S3 does not complete an upload that is older than a delete of its key.
            old.remove(output.name(OutputArea.MANIFEST));
            old.remove(output.name(OutputArea.SUCCESS));
        }
        return new Step(claims, List.copyOf(old.values()), parts, markers);
    }

    private Marker manifest(Output output) throws StorageException {
        return marker(output.name(OutputArea.MANIFEST), new String(ManifestJson.encode(output.manifest()), UTF_8), "");
    }

    private Marker marker(String name, String content, String replaces) throws StorageException {
        return new Marker(uploads.begin(table.key(name), layout.mark()), content, replaces);
    }

    /** After the commit, old parts are deleted. A store that does not list a new upload cannot tell about any. */
    private void checkNotLost(Steps steps) throws StorageException {
        Optional<Marker> fresh = steps.markers().findFirst();
        if (fresh.isPresent() && uploads.isListed(fresh.get().upload())) {
            each(steps.swaps().stream().flatMap(swap -> swap.parts().stream()).toList(), part -> {
                uploads.checkNotLost(part.upload(), layout.mark(part.attempt()));
                return part;
            });
        }
    }

    @Override
    public List<String> plans() throws StorageException {
        String prefix = layout.change("").key();
        return pendingUploads.privateObjects().stream()
                .map(S3Location::key)
                .filter(key -> key.startsWith(prefix))
                .map(key -> key.substring(prefix.length()))
                .toList();
    }

    private Optional<Steps> read(String id) throws StorageException {
        Optional<byte[]> bytes = objects.get(layout.change(id));
        return bytes.isEmpty()
                ? Optional.empty()
                : Optional.of(FILE.decode(bytes.get(), layout.change(id).toString()));
    }

    @Override
    public boolean apply(String id) throws StorageException {
        Steps steps = read(id).orElse(null);
        // In a copy of a table, the plan names the uploads of the original.
        if (steps == null || !steps.markers().allMatch(marker -> isInTable(marker.upload()))) {
            return false;
        }
        each(steps.manifests(), this::write);
        each(steps.swaps(), this::swap);
        return true;
    }

    private boolean isInTable(OpenUpload upload) {
        return upload.location().toString().startsWith(table.root().toString());
    }

    /** The old parts go before the new ones appear, so that no program counts a row twice. */
    private Step swap(Step step) throws StorageException {
        for (Marker claim : step.claims()) {
            if (!claim(claim)) {
                return step;
            }
        }
        for (StoredFile file : step.old()) {
            objects.deleteVersion(table.key(file.name()), file.version());
        }
        for (Part part : step.parts()) {
            uploads.complete(part.upload(), layout.mark(part.attempt()));
        }
        for (Marker marker : step.markers()) {
            write(marker);
        }
        return step;
    }

    /** Returns false if another job has claimed the partition since the plan. That job's output then stays. */
    private boolean claim(Marker claim) throws StorageException {
        try {
            String replaces = claim.replaces().isEmpty() ? null : claim.replaces();
            uploads.complete(claim.upload(), layout.mark(), claim.content().getBytes(UTF_8), replaces);
            return true;
        } catch (StorageException e) {
            Optional<HeadObjectResponse> there = objects.head(claim.upload().location());
            if (there.isEmpty() || there.get().eTag().equals(claim.replaces())) {
                throw e;
            }
            return layout.isOurs(S3Objects.mark(there.get()));
        }
    }

    private Marker write(Marker marker) throws StorageException {
        uploads.replace(marker.upload(), layout.mark(), marker.content().getBytes(UTF_8));
        return marker;
    }

    @Override
    public void discard() throws StorageException {
        if (!pendingUploads.privateObjects().isEmpty()
                || objects.head(layout.jobRecord()).isPresent()) {
            for (String id : plans()) {
                each(read(id).stream().flatMap(Steps::markers).toList(), marker -> {
                    uploads.abort(marker.upload());
                    return marker;
                });
            }
            pendingUploads.discard(Set.of(), false);
            pendingUploads.endJob();
        }
    }

    private static <T, R> List<R> each(List<T> items, ParallelRequests.Action<T, R> action) throws StorageException {
        return ParallelRequests.each(items, ParallelRequests.DEFAULT_PARALLELISM, action);
    }
}
