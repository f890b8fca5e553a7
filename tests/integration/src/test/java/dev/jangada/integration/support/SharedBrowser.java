package dev.jangada.integration.support;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/** One browser for the tests of a class. It starts on first use, so that the other tests run without Chromium. */
public final class SharedBrowser implements AfterAllCallback {
    private @Nullable Browser started;

    /** Returns the browser, with a newly loaded page. */
    public Browser open(String url) {
        if (started == null) {
            started = new Browser();
        }
        started.open(url);
        return started;
    }

    @Override
    public void afterAll(ExtensionContext context) {
        if (started != null) {
            started.close();
            started = null;
        }
    }
}
