package dev.jangada.architecture;

import com.sun.source.tree.AnnotationTree;
import com.sun.source.tree.ClassTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.ModifiersTree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.TreeScanner;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.tools.JavaCompiler;
import javax.tools.ToolProvider;

/**
 * A test method that is tagged as covering a fault scenario.
 *
 * @param scenario the id in {@code @Tag("scenario:ID")}
 * @param module the folder of the test's module
 * @param type the qualified name of the test class
 * @param method the name of the method
 * @param startsProcesses whether the method or its class has {@code @Tag("processes")}
 * @param isLong whether the method or its class has {@code @LongForm}
 */
record CoveringTest(
        String scenario, String module, String type, String method, boolean startsProcesses, boolean isLong) {
    private static final Pattern TAG = Pattern.compile("@Tag\\(\\s*\"([^\"]+)\"\\s*\\)");
    private static final String SCENARIO = "scenario:";
    private static final String PROCESSES = "processes";
    private static final String LONG_FORM = "LongForm";
    private static final String CONTAINERS = "containers";

    /** Finds all covering tests in {@code files}, in file order. */
    static List<CoveringTest> in(List<SourceFile> files) {
        List<SourceFile> tests = files.stream()
                .filter(file -> file.isTest() && file.text().contains("\"" + SCENARIO))
                .toList();
        if (tests.isEmpty()) {
            return List.of();
        }
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        JavacTask task =
                (JavacTask) compiler.getTask(null, null, null, List.of("-proc:none", "-Xlint:none"), null, tests);
        List<CoveringTest> found = new ArrayList<>();
        try {
            for (CompilationUnitTree unit : task.parse()) {
                String path = unit.getSourceFile().toUri().getPath().substring(1);
                new Finder(path.substring(0, path.indexOf("/src/")), unit, found).scan(unit, "");
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return found;
    }

    /** Returns whether the test runs for every change, in {@code mvn verify} or the short form of a suite. */
    boolean runsForEachChange() {
        return !isLong && !where().equals(CONTAINERS);
    }

    /** CI runs the chaos test in containers directly, if the machine has a Docker engine. */
    boolean isOnlyInALongForm() {
        return isLong && !where().equals(CONTAINERS);
    }

    /** Describes the environment in which the test runs. */
    String where() {
        if (startsProcesses) {
            return type.contains(".docker.") ? CONTAINERS : PROCESSES;
        }
        if (type.endsWith("SimTest")) {
            return "simulator";
        }
        return type.endsWith("IT") ? "servers in one process" : "fast test";
    }

    private static boolean isLongForm(ModifiersTree modifiers) {
        return modifiers.getAnnotations().stream()
                .anyMatch(each -> each.getAnnotationType().toString().equals(LONG_FORM));
    }

    private static List<String> tags(ModifiersTree modifiers) {
        List<String> tags = new ArrayList<>();
        for (AnnotationTree annotation : modifiers.getAnnotations()) {
            Matcher matcher = TAG.matcher(annotation.toString());
            while (matcher.find()) {
                tags.add(matcher.group(1));
            }
        }
        return tags;
    }

    private static final class Finder extends TreeScanner<Void, String> {
        private final String module;
        private final String packageName;
        private final List<CoveringTest> found;
        private boolean classStartsProcesses;
        private boolean classIsLong;

        Finder(String module, CompilationUnitTree unit, List<CoveringTest> found) {
            this.module = module;
            this.packageName = String.valueOf(unit.getPackageName());
            this.found = found;
        }

        @Override
        public Void visitClass(ClassTree node, String outer) {
            boolean startedBefore = classStartsProcesses;
            boolean longBefore = classIsLong;
            classStartsProcesses |= tags(node.getModifiers()).contains(PROCESSES);
            classIsLong |= isLongForm(node.getModifiers());
            String name =
                    outer.isEmpty() ? packageName + "." + node.getSimpleName() : outer + "$" + node.getSimpleName();
            super.visitClass(node, name);
            classStartsProcesses = startedBefore;
            classIsLong = longBefore;
            return null;
        }

        @Override
        public Void visitMethod(MethodTree node, String type) {
            List<String> tags = tags(node.getModifiers());
            for (String tag : tags) {
                if (tag.startsWith(SCENARIO)) {
                    boolean processes = classStartsProcesses || tags.contains(PROCESSES);
                    boolean isLong = classIsLong || isLongForm(node.getModifiers());
                    String method = node.getName().toString();
                    found.add(new CoveringTest(
                            tag.substring(SCENARIO.length()), module, type, method, processes, isLong));
                }
            }
            return null;
        }
    }
}
