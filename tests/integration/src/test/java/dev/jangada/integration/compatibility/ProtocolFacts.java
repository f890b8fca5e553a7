package dev.jangada.integration.compatibility;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.Descriptors.MethodDescriptor;
import dev.jangada.protocol.v1.JobInfo;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Derives facts from the protobuf definitions. They fix the names in JSON as well as the numbers on the wire. */
final class ProtocolFacts {
    private ProtocolFacts() {}

    /** Returns all definitions, except those between a worker and its executors, which always have the same version. */
    static List<FileDescriptor> files() throws Exception {
        List<FileDescriptor> files = new ArrayList<>();
        for (String name : classNames(Path.of(JobInfo.class
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .toURI()))) {
            Class<?> type =
                    Class.forName(JobInfo.class.getPackageName() + "." + name, false, JobInfo.class.getClassLoader());
            if (Stream.of(type.getDeclaredMethods())
                    .anyMatch(method -> method.getName().equals("registerAllExtensions"))) {
                files.add((FileDescriptor) type.getMethod("getDescriptor").invoke(null));
            }
        }
        files.removeIf(file -> file.getName().endsWith("/executor.proto"));
        return files;
    }

    private static List<String> classNames(Path location) throws IOException {
        try (FileSystem jar = Files.isDirectory(location) ? null : FileSystems.newFileSystem(location);
                Stream<Path> classes =
                        Files.list((jar == null ? location : jar.getPath("/")).resolve("dev/jangada/protocol/v1"))) {
            return classes.map(file -> file.getFileName().toString().replace(".class", ""))
                    .filter(name -> name.matches("\\w+"))
                    .toList();
        }
    }

    static List<String> of(List<FileDescriptor> files) {
        List<String> facts = new ArrayList<>();
        for (FileDescriptor file : files) {
            file.getMessageTypes().forEach(message -> addMessage(message, facts));
            file.getEnumTypes().forEach(type -> addEnum(type, facts));
            file.getServices().forEach(service -> service.getMethods().forEach(method -> facts.add(fact(method))));
        }
        return facts;
    }

    private static String fact(MethodDescriptor method) {
        return method.getFullName() + ": takes " + (method.isClientStreaming() ? "a stream of " : "")
                + method.getInputType().getName() + " and returns " + (method.isServerStreaming() ? "a stream of " : "")
                + method.getOutputType().getName();
    }

    private static void addMessage(Descriptor message, List<String> facts) {
        for (FieldDescriptor field : message.getFields()) {
            String type = switch (field.getJavaType()) {
                case MESSAGE -> field.getMessageType().getName();
                case ENUM -> field.getEnumType().getName();
                default -> field.getType().name();
            };
            facts.add(
                    message.getFullName() + ": " + field.getNumber() + " is " + (field.isRepeated() ? "repeated " : "")
                            + (field.hasPresence() ? "optional " : "") + type + " " + field.getJsonName()
                            + (field.getRealContainingOneof() == null
                                    ? ""
                                    : " in " + field.getRealContainingOneof().getName()));
        }
        message.getNestedTypes().forEach(nested -> addMessage(nested, facts));
        message.getEnumTypes().forEach(type -> addEnum(type, facts));
    }

    private static void addEnum(EnumDescriptor type, List<String> facts) {
        type.getValues()
                .forEach(value -> facts.add(type.getFullName() + ": " + value.getNumber() + " is " + value.getName()));
    }
}
