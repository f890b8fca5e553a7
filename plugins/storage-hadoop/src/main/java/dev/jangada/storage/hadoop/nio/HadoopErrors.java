package dev.jangada.storage.hadoop.nio;

import java.io.FileNotFoundException;
import java.io.IOException;
import java.net.ConnectException;
import java.net.UnknownHostException;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import org.apache.hadoop.fs.ParentNotDirectoryException;
import org.apache.hadoop.fs.PathIsNotEmptyDirectoryException;
import org.apache.hadoop.hdfs.protocol.AlreadyBeingCreatedException;
import org.apache.hadoop.ipc.RemoteException;
import org.apache.hadoop.security.AccessControlException;

/** Translates Hadoop exceptions to their {@code java.nio} equivalents. */
final class HadoopErrors {

    private HadoopErrors() {}

    static IOException translated(IOException e, String path) {
        IOException cause = e instanceof RemoteException remote ? remote.unwrapRemoteException() : e;
        IOException same;
        if (cause instanceof org.apache.hadoop.fs.FileAlreadyExistsException
                || cause instanceof AlreadyBeingCreatedException) {
            same = new FileAlreadyExistsException(path);
        } else if (cause instanceof ParentNotDirectoryException) {
            same = new NotDirectoryException(path);
        } else if (cause instanceof FileNotFoundException) {
            same = new NoSuchFileException(path);
        } else if (cause instanceof PathIsNotEmptyDirectoryException) {
            same = new DirectoryNotEmptyException(path);
        } else if (cause instanceof AccessControlException) {
            same = new AccessDeniedException(path, null, firstLine(cause));
        } else if (cause instanceof ConnectException) {
            same = new FileSystemException(path, null, "connection refused");
        } else if (cause instanceof UnknownHostException) {
            same = new FileSystemException(path, null, "its host is unknown (" + firstLine(cause) + ")");
        } else if (cause instanceof FileSystemException) {
            return cause;
        } else {
            same = new FileSystemException(path, null, firstLine(cause));
        }
        same.initCause(cause);
        return same;
    }

    /** Returns the reason for a failure, as a clause for a message. */
    static String reason(IOException e) {
        String reason = translated(e, "") instanceof FileSystemException known ? known.getReason() : null;
        return reason == null ? firstLine(e) : reason;
    }

    /** Drops the stack trace that a NameNode appends to its messages. */
    private static String firstLine(IOException e) {
        String message = e.getMessage() == null ? e.getClass().getSimpleName() : e.getMessage();
        return message.lines().findFirst().orElse("");
    }
}
