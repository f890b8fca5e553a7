package dev.jangada.formats;

/** Compares bytes with the signature ("magic number") of a file type. */
final class Signature {

    private Signature() {}

    /** Returns whether {@code bytes[from..to)} starts with a signature, which has one ISO 8859-1 character per byte. */
    static boolean matches(byte[] bytes, int from, int to, String signature) {
        if (to - from < signature.length()) {
            return false;
        }
        for (int i = 0; i < signature.length(); i++) {
            if ((bytes[from + i] & 0xff) != signature.charAt(i)) {
                return false;
            }
        }
        return true;
    }
}
