package dev.slipway.it.settings;

import java.util.Properties;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Restores the system properties after a test class. ZooKeeper's parser sets unknown keys as system
 * properties, which clients of later tests in the same JVM would use.
 */
public final class RestoreSystemProperties implements BeforeAllCallback, AfterAllCallback {
  private final Properties before = new Properties();

  @Override
  public void beforeAll(ExtensionContext context) {
    before.putAll(System.getProperties());
  }

  @Override
  public void afterAll(ExtensionContext context) {
    System.setProperties(before);
  }
}
