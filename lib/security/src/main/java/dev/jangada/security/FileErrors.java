package dev.jangada.security;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;

/** Describes failed file operations to users. Some exceptions of the JDK give the reason only in their class name. */
public final class FileErrors {
    private FileErrors() {}

    /** Returns the path and the reason, such as {@code /data/m1: permission denied}. */
    public static String reason(IOException e) {
        String message = e.getMessage() == null ? "an I/O error" : e.getMessage();
        if (e instanceof AccessDeniedException) {
            return message + ": permission denied";
        }
        if (e instanceof NoSuchFileException) {
            return message + ": no such file or directory";
        }
        if (e instanceof FileAlreadyExistsException || e instanceof NotDirectoryException) {
            return message + ": a file is in the way";
        }
        return message;
    }
}
