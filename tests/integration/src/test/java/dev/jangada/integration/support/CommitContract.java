package dev.jangada.integration.support;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.common.ExternalTable;
import dev.jangada.storage.Manifest;
import dev.jangada.storage.StorageException;
import dev.jangada.storage.external.ExternalCommit;
import dev.jangada.testsupport.LongForm;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A job commits exactly once or not at all, wherever its publisher is interrupted. */
public abstract class CommitContract {
    private static final AtomicInteger TABLES = new AtomicInteger();

    @TempDir
    protected Path warehouse;

    /** What a job does to the table. */
    public enum Change {
        APPEND,
        REPLACE,
        /** An append to a table without rows, which may not exist. */
        FIRST,
        /** A replacement without rows. */
        CLEAR
    }

    protected abstract FaultProxy proxy();

    /** Returns the location of a table without a mode. It makes sure that a job can append to it. */
    protected abstract String location(String table, boolean isThroughProxy) throws Exception;

    /** Returns the ids that another program reads, in order. */
    protected abstract List<Long> ids(String table) throws Exception;

    protected final String newTable() {
        return "t" + TABLES.incrementAndGet();
    }

    protected final void append(String table, long... ids) throws Exception {
        ExternalJob job = new ExternalJob(false, warehouse);
        String location = ExternalTable.appending(location(table, false));
        job.at(location).publish(job.write(location, ids));
    }

    /** Until it continues, a paused publisher is one that was killed before a request, or after the one before. */
    @Test
    void secondPublisherCommitsOnceWhereverTheFirstIsPaused() throws Exception {
        interruptEverywhere(Change.APPEND, false, false);
    }

    @Test
    void answerOfAnAbortStaysTrueWhereverThePublisherIsPaused() throws Exception {
        interruptEverywhere(Change.FIRST, false, true);
    }

    /** The abort deletes the parts, which alone would stop any other publisher. */
    @LongForm
    @Test
    void abortStopsAPublisherThatNeedsNoParts() throws Exception {
        interruptEverywhere(Change.CLEAR, false, true);
    }

    @LongForm
    @ParameterizedTest
    @EnumSource(names = "CLEAR", mode = EnumSource.Mode.EXCLUDE)
    void noPauseAndNoLostReplyLosesOrDoublesRows(Change change) throws Exception {
        for (boolean losesReply : List.of(false, true)) {
            interruptEverywhere(change, losesReply, false);
            interruptEverywhere(change, losesReply, true);
        }
    }

    private void interruptEverywhere(Change change, boolean losesReply, boolean aborts) throws Exception {
        int request = 0;
        while (interrupt(change, request, losesReply, aborts)) {
            request++;
        }
        assertThat(request).as("the requests of a commit").isGreaterThan(4);
    }

    /** Returns false if the publisher has fewer requests. */
    private boolean interrupt(Change change, int request, boolean losesReply, boolean aborts) throws Exception {
        String table = newTable();
        if (change != Change.FIRST) {
            append(table, 1);
        }
        boolean replaces = change == Change.REPLACE || change == Change.CLEAR;
        UnaryOperator<String> mode = replaces ? location -> location : ExternalTable::appending;
        String direct = mode.apply(location(table, false));
        ExternalJob job = new ExternalJob(replaces, warehouse);
        Manifest parts = change == Change.CLEAR ? job.write(direct) : job.write(direct, 2, 3);
        ExternalCommit first = job.at(mode.apply(location(table, true)));
        List<Long> before = change == Change.FIRST ? List.of() : List.of(1L);
        List<Long> after = switch (change) {
            case APPEND -> List.of(1L, 2L, 3L);
            case REPLACE, FIRST -> List.of(2L, 3L);
            case CLEAR -> List.of();
        };
        FaultProxy.Fault fault = proxy().plan(request, losesReply);
        CompletableFuture<Boolean> succeeded = publishing(first, parts);
        CompletableFuture.anyOf(fault.reached(), succeeded).join();
        if (losesReply) {
            succeeded.join();
        }
        assertThat(ids(table)).as("a reader at request %d", request).isIn(List.of(before, after));

        boolean isCommitted = succeed(job.at(direct), parts, aborts);

        assertThat(ids(table)).as("at request %d", request).isEqualTo(isCommitted ? after : before);
        boolean wasReached = fault.reached().isDone();
        fault.release();
        assertThat(succeeded.join() && !isCommitted)
                .as("the first publisher reports a commit at request %d", request)
                .isFalse();
        proxy().plan(-1, false);
        assertThat(ids(table)).as("after request %d", request).isEqualTo(isCommitted ? after : before);
        return wasReached;
    }

    /**
     * Returns whether the job has committed. A client does not wait for the request that ends its connection, so the
     * first publisher may still run, and end this one's session once. The masters would then start another attempt.
     */
    private static boolean succeed(ExternalCommit commit, Manifest parts, boolean aborts) throws Exception {
        Callable<Boolean> attempt = () ->
                aborts ? commit.abort().orElseThrow() : commit.publish(parts).isEmpty();
        try {
            return attempt.call();
        } catch (StorageException e) {
            assertThat(e.retryable()).as(e.getMessage()).isTrue();
            return attempt.call();
        }
    }

    /** Starts a publisher, whose result is whether it reports a commit. */
    protected static CompletableFuture<Boolean> publishing(ExternalCommit commit, Manifest parts) {
        return CompletableFuture.supplyAsync(() -> publishes(commit, parts), Thread::startVirtualThread);
    }

    private static boolean publishes(ExternalCommit commit, Manifest parts) {
        try {
            commit.publish(parts);
            return true;
        } catch (StorageException e) {
            return false;
        }
    }

    @Test
    void replacementYieldsToAWriterThatItHasNotSeen() throws Exception {
        String table = newTable();
        append(table, 1);
        String location = location(table, false);
        ExternalJob job = new ExternalJob(true, warehouse);
        Manifest parts = job.write(location, 2);
        append(table, 5);

        assertThatThrownBy(() -> job.at(location).publish(parts))
                .hasMessageContainingAll("Nothing was committed", "again");

        assertThat(job.at(location).abort()).contains(false);
        assertThat(Path.of(job.at(location).pinFile()).getParent()).doesNotExist();
        assertThat(ids(table)).containsExactly(1L, 5L);
    }

    @Test
    void appendsDoNotConflict() throws Exception {
        String table = newTable();
        append(table, 1);
        String location = ExternalTable.appending(location(table, false));
        ExternalJob job = new ExternalJob(false, warehouse);
        Manifest parts = job.write(location, 2);
        append(table, 5);

        job.at(location).publish(parts);
        job.at(location).publish(parts);

        assertThat(ids(table)).containsExactly(1L, 2L, 5L);
    }

    @Test
    void jobThatIsAbortedBeforeItsPublisherStartsNeverCommits() throws Exception {
        String table = newTable();
        append(table, 1);
        String location = ExternalTable.appending(location(table, false));
        ExternalJob job = new ExternalJob(false, warehouse);
        Manifest parts = job.write(location, 2);

        assertThat(job.at(location).abort()).contains(false);

        assertThat(publishes(job.at(location), parts)).isFalse();
        assertThat(ids(table)).containsExactly(1L);
    }
}
