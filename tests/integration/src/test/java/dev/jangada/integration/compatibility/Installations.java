package dev.jangada.integration.compatibility;

import static dev.jangada.integration.support.ExternalCommand.PROJECT;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.DirectoryStream;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.jar.Attributes;
import java.util.jar.JarFile;
import java.util.jar.Manifest;
import java.util.stream.Stream;

/** Makes installations from the jars of this build. */
final class Installations {
    private Installations() {}

    /** Copies the launcher and the jars into a new directory, and returns it. */
    static Path ofThisBuild(Path home) throws IOException {
        copy(PROJECT.resolve("bin"), Files.createDirectory(home).resolve("bin"));
        copy(PROJECT.resolve("cli/target/dist/lib"), home.resolve("lib"));
        return home;
    }

    /** Gives a copy empty class data archives, so that its launcher does not spend 20 s creating them. */
    static void skipTraining(Path home) throws IOException {
        try (DirectoryStream<Path> built = Files.newDirectoryStream(PROJECT.resolve("cli/target/dist"), "*.jsa")) {
            for (Path archive : built) {
                Files.createFile(home.resolve(archive.getFileName()));
                Files.writeString(home.resolve(archive.getFileName() + ".place"), home.toRealPath() + "\n");
            }
        }
    }

    /** Changes the version that an installation reports. */
    static void restamp(Path home, String version) throws IOException {
        try (DirectoryStream<Path> jars = Files.newDirectoryStream(home.resolve("lib"), "jangada-*.jar")) {
            for (Path file : jars) {
                try (FileSystem jar = FileSystems.newFileSystem(file)) {
                    restampManifest(jar.getPath(JarFile.MANIFEST_NAME), version);
                }
            }
        }
    }

    private static void restampManifest(Path file, String version) throws IOException {
        Manifest manifest;
        try (InputStream in = Files.newInputStream(file)) {
            manifest = new Manifest(in);
        }
        manifest.getMainAttributes().put(Attributes.Name.IMPLEMENTATION_VERSION, version);
        try (OutputStream out = Files.newOutputStream(file)) {
            manifest.write(out);
        }
    }

    /** Copies a directory tree to a path that does not exist, and returns that path. */
    static Path copy(Path from, Path to) throws IOException {
        try (Stream<Path> files = Files.walk(from)) {
            for (Path file : files.toList()) {
                Files.copy(file, to.resolve(from.relativize(file)), StandardCopyOption.COPY_ATTRIBUTES);
            }
        }
        return to;
    }
}
