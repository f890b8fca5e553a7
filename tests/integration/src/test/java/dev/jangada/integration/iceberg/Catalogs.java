package dev.jangada.integration.iceberg;

import dev.jangada.iceberg.catalog.CatalogSettings;
import dev.jangada.iceberg.catalog.StorageFileIo;
import dev.jangada.integration.support.FaultProxy;
import dev.jangada.storage.fs.FileTrees;
import jakarta.servlet.DispatcherType;
import jakarta.servlet.Filter;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.apache.iceberg.Table;
import org.apache.iceberg.catalog.Catalog;
import org.apache.iceberg.catalog.Namespace;
import org.apache.iceberg.catalog.TableIdentifier;
import org.apache.iceberg.jdbc.JdbcCatalog;
import org.apache.iceberg.rest.RESTCatalogAdapter;
import org.apache.iceberg.rest.RESTCatalogServlet;
import org.eclipse.jetty.ee11.servlet.ServletContextHandler;
import org.eclipse.jetty.server.Server;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Runs Iceberg's REST servlet in front of its JDBC catalog, and writes the settings of three catalogs: {@code rest},
 * {@code faulty} for the same through a proxy, and {@code local} without a server.
 */
final class Catalogs implements BeforeAllCallback, AfterAllCallback {
    static final String TOKEN = "token-of-the-catalog";

    private final Path directory =
            Path.of("target", "catalogs-" + UUID.randomUUID()).toAbsolutePath();
    private final JdbcCatalog catalog = new JdbcCatalog(_ -> new StorageFileIo(), null, true);
    private final Server server = new Server(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
    private @Nullable FaultProxy proxy;

    @Override
    public void beforeAll(ExtensionContext context) throws Exception {
        Files.createDirectories(settings());
        Files.createDirectories(local());
        Class.forName("org.sqlite.JDBC"); // DriverManager may have looked for drivers in the classes of a job.
        catalog.initialize(
                "rest",
                Map.of(
                        "uri",
                        "jdbc:sqlite:" + directory.resolve("catalog.db") + "?synchronous=OFF",
                        "clients",
                        "1",
                        "warehouse",
                        "file:" + directory.resolve("rest")));
        catalog.createNamespace(Namespace.of("db"));
        ServletContextHandler servlets = new ServletContextHandler();
        servlets.addServlet(new RESTCatalogServlet(new RESTCatalogAdapter(catalog)), "/*");
        Filter tokens = (request, response, rest) -> {
            if (("Bearer " + TOKEN).equals(((HttpServletRequest) request).getHeader("Authorization"))) {
                rest.doFilter(request, response);
            } else {
                ((HttpServletResponse) response).setStatus(HttpServletResponse.SC_UNAUTHORIZED);
            }
        };
        servlets.addFilter(tokens, "/*", EnumSet.of(DispatcherType.REQUEST));
        server.setHandler(servlets);
        server.start();
        proxy = new FaultProxy(server.getURI().getPort());
        String rest = "token=" + TOKEN + "\nrest.client.max-retries=1\nuri=http://127.0.0.1:";
        add("rest", rest + server.getURI().getPort());
        add("faulty", rest + proxy.port());
        add("local", "warehouse=" + local());
        System.setProperty(CatalogSettings.PROPERTY, settings().toString());
    }

    void add(String name, String properties) throws IOException {
        Files.writeString(settings().resolve(name + ".properties"), properties);
    }

    Path settings() {
        return directory.resolve("settings");
    }

    Path local() {
        return directory.resolve("local");
    }

    String uri() {
        return "http://127.0.0.1:" + server.getURI().getPort();
    }

    FaultProxy proxy() {
        return Objects.requireNonNull(proxy);
    }

    /** Returns the catalog behind the server. */
    Catalog rest() {
        return catalog;
    }

    Table load(String table) {
        return catalog.loadTable(TableIdentifier.of("db", table));
    }

    @Override
    public void afterAll(ExtensionContext context) throws Exception {
        System.clearProperty(CatalogSettings.PROPERTY);
        proxy().close();
        server.stop();
        catalog.close();
        FileTrees.delete(directory);
    }
}
