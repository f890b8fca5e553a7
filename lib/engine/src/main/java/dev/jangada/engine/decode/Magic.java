package dev.jangada.engine.decode;

/** Compares the first bytes of a file with what its kind begins with. */
final class Magic {

    /** How many first bytes are examined. */
    static final int BYTES = 4096;

    private final byte[] head;

    Magic(byte[] head) {
        this.head = head;
    }

    byte[] bytes() {
        return head;
    }

    int length() {
        return head.length;
    }

    /** The byte at a place, or -1 beyond the end. */
    int at(int index) {
        return index < head.length ? head[index] & 0xff : -1;
    }

    /** Whether these bytes, each written as a character, are at a place. */
    boolean has(int index, String latin1) {
        for (int i = 0; i < latin1.length(); i++) {
            if (at(index + i) != latin1.charAt(i)) {
                return false;
            }
        }
        return true;
    }

    boolean startsWith(String latin1) {
        return has(0, latin1);
    }

    /** Whether there is a byte below tab between two places: no text has any. */
    boolean hasControls(int from, int to) {
        for (int i = from; i < Math.min(to, head.length); i++) {
            if (at(i) < '\t') {
                return true;
            }
        }
        return false;
    }
}
