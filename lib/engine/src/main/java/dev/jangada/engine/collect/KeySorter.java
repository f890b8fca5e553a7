package dev.jangada.engine.collect;

import dev.jangada.common.KeyBytes;
import java.util.Arrays;

/**
 * A stable sort of record ids by their binary keys. Owned by one thread.
 *
 * <p>The sorter fetches a 7-byte word of each key once and moves it together with the id. It runs a
 * least-significant-digit radix sort on the leading bits in which the words differ, using enough bits that random keys
 * rarely tie. Insertion sort resolves the remaining ties.
 *
 * <p>Keys with equal words are then sorted by their next word. A long common prefix therefore costs one fetch for every
 * 7 bytes, and no input takes quadratic time. A word records whether its key ends in it, so equal short keys need no
 * further fetch. Pending ranges are kept on an explicit stack, so adversarial keys cannot overflow the thread's stack.
 * Scratch arrays are reused between sorts.
 */
final class KeySorter {

    /** Scratch memory for each id, in bytes. */
    static final int SCRATCH_PER_ID = 2 * (Long.BYTES + Integer.BYTES);

    /** Ranges of up to this many ids are sorted by insertion. */
    private static final int SMALL = 24;
    /** Maximum number of ids from small ranges that are processed together. */
    private static final int BATCH_SIZE = 256;
    /** Ranges of at least this many ids use the large radix digit. */
    private static final int LARGE = 1500;

    private static final int SMALL_DIGIT = 8;
    private static final int LARGE_DIGIT = 11;
    /** The radix sort uses log2(count) bits plus this many, so that random keys rarely tie. */
    private static final int SPARE_BITS = 14;

    /** The current word of each key. {@code sorted} holds the matching ids. */
    private long[] words = new long[0];

    private int[] sorted = new int[0];
    /** The target arrays of a radix pass. */
    private long[] otherWords = new long[0];

    private int[] otherSorted = new int[0];
    private final int[] starts = new int[1 << LARGE_DIGIT];

    /** For each small range in a batch: its start in the ids, and its end in {@code words}. */
    private final int[] groupFrom = new int[BATCH_SIZE / 2];

    private final int[] groupEnd = new int[BATCH_SIZE / 2];

    private int[] stack = new int[96];
    private int stacked;

    /** Adds headroom to an array size. The next sort is often slightly larger, and reallocation creates garbage. */
    static int withSpare(int count) {
        return count + count / 16;
    }

    /** Releases the scratch arrays. */
    void shrink() {
        words = new long[0];
        sorted = new int[0];
        otherWords = new long[0];
        otherSorted = new int[0];
    }

    /** Sorts {@code ids[from..to)} by key. Ids with equal keys keep their order. */
    void sort(int[] ids, int from, int to, SortKeys keys) {
        push(from, to, 0);
        while (stacked > 0) {
            if (topCount() <= SMALL) {
                sortSmall(ids, keys);
            } else {
                stacked -= 3;
                sortByWord(ids, stack[stacked], stack[stacked + 1] - stack[stacked], stack[stacked + 2], keys);
            }
        }
    }

    private int topCount() {
        return stack[stacked - 2] - stack[stacked - 3];
    }

    /**
     * Sorts several small ranges from the top of the stack together, so that the cache misses of their keys overlap.
     */
    private void sortSmall(int[] ids, SortKeys keys) {
        reserve(BATCH_SIZE);
        int depth = stack[stacked - 1];
        int groups = 0;
        int count = 0;
        while (stacked > 0 && stack[stacked - 1] == depth && topCount() <= Math.min(SMALL, BATCH_SIZE - count)) {
            int size = topCount();
            stacked -= 3;
            groupFrom[groups] = stack[stacked];
            System.arraycopy(ids, stack[stacked], sorted, count, size);
            count += size;
            groupEnd[groups++] = count;
        }
        keys.words(sorted, 0, count, depth, words);
        int start = 0;
        for (int group = 0; group < groups; group++) {
            int from = groupFrom[group];
            int end = groupEnd[group];
            sortByInsertion(from - start, start, end, depth);
            System.arraycopy(sorted, start, ids, from, end - start);
            start = end;
        }
    }

    private void push(int from, int to, int depth) {
        if (to - from < 2) {
            return;
        }
        if (stacked + 3 > stack.length) {
            stack = Arrays.copyOf(stack, stack.length * 2);
        }
        stack[stacked++] = from;
        stack[stacked++] = to;
        stack[stacked++] = depth;
    }

    private void sortByWord(int[] ids, int from, int count, int depth, SortKeys keys) {
        reserve(count);
        keys.words(ids, from, count, depth, words);
        long difference = difference(0, count);
        if (difference == 0) {
            pushEqual(from, from + count, depth, words[0]);
            return;
        }
        System.arraycopy(ids, from, sorted, 0, count);
        int lowest = sortLeadingBits(count, Long.numberOfLeadingZeros(difference));
        sortTies(from, count, depth, lowest);
        System.arraycopy(sorted, 0, ids, from, count);
    }

    private void reserve(int count) {
        if (words.length < count) {
            int room = Math.max(withSpare(count), Math.min(words.length * 2, 1 << 20));
            words = new long[room];
            sorted = new int[room];
            otherWords = new long[room];
            otherSorted = new int[room];
        }
    }

    /**
     * Sorts by the bits that follow the common prefix of all words. Returns the position of the lowest bit that was
     * used.
     */
    private int sortLeadingBits(int count, int shared) {
        int digitBits = count < LARGE ? SMALL_DIGIT : LARGE_DIGIT;
        int wanted = Integer.SIZE - Integer.numberOfLeadingZeros(count) + SPARE_BITS;
        int digits = (Math.min(wanted, Long.SIZE - shared) + digitBits - 1) / digitBits;
        int lowest = Math.max(0, Long.SIZE - shared - digits * digitBits);
        for (int digit = 0; digit < digits; digit++) {
            radixPass(count, lowest + digit * digitBits, (1 << digitBits) - 1);
        }
        return lowest;
    }

    /** Runs one stable counting pass. */
    private void radixPass(int count, int shift, int mask) {
        long[] source = words;
        Arrays.fill(starts, 0, mask + 1, 0);
        for (int i = 0; i < count; i++) {
            starts[(int) (source[i] >>> shift) & mask]++;
        }
        if (starts[(int) (source[0] >>> shift) & mask] == count) {
            return;
        }
        int sum = 0;
        for (int digit = 0; digit <= mask; digit++) {
            int size = starts[digit];
            starts[digit] = sum;
            sum += size;
        }
        long[] target = otherWords;
        for (int i = 0; i < count; i++) {
            long word = source[i];
            int to = starts[(int) (word >>> shift) & mask]++;
            target[to] = word;
            otherSorted[to] = sorted[i];
        }
        otherWords = source;
        words = target;
        int[] moved = otherSorted;
        otherSorted = sorted;
        sorted = moved;
    }

    /** Sorts each run of words that tie on the radix bits. Long runs and fully equal words are pushed on the stack. */
    private void sortTies(int from, int count, int depth, int lowest) {
        int start = 0;
        for (int end = 1; end <= count; end++) {
            if (end == count || (words[end] ^ words[start]) >>> lowest != 0) {
                if (end - start > SMALL && difference(start, end) != 0) {
                    push(from + start, from + end, depth);
                } else if (end - start > 1) {
                    sortByInsertion(from, start, end, depth);
                }
                start = end;
            }
        }
    }

    /** Returns a mask of the bits in which the words of a range differ. */
    private long difference(int start, int end) {
        long first = words[start];
        long difference = 0;
        for (int i = start + 1; i < end; i++) {
            difference |= words[i] ^ first;
        }
        return difference;
    }

    private void sortByInsertion(int from, int start, int end, int depth) {
        for (int i = start + 1; i < end; i++) {
            long word = words[i];
            int id = sorted[i];
            int at = i;
            while (at > start && Long.compareUnsigned(words[at - 1], word) > 0) {
                words[at] = words[at - 1];
                sorted[at] = sorted[at - 1];
                at--;
            }
            words[at] = word;
            sorted[at] = id;
        }
        pushRuns(from, start, end, depth);
    }

    private void pushRuns(int from, int first, int last, int depth) {
        int start = first;
        for (int end = first + 1; end <= last; end++) {
            if (end == last || words[end] != words[start]) {
                pushEqual(from + start, from + end, depth, words[start]);
                start = end;
            }
        }
    }

    /** Schedules keys with equal words for sorting by their next word, unless the keys end here. */
    private void pushEqual(int from, int to, int depth, long word) {
        if (KeyBytes.hasMoreBytes(word)) {
            push(from, to, depth + KeyBytes.SORT_BYTES);
        }
    }
}
