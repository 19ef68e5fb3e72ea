package dev.slipway.testing;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;

/**
 * A headless Chromium that is controlled by the WebDriver protocol. It resolves no host names.
 *
 * <p>It needs {@code chromedriver} on the {@code PATH} (Debian: {@code chromium-driver}). Tests
 * write their screenshots to {@code target/screenshots} of their module.
 */
public final class Browser implements AutoCloseable {
  private static final int START_ATTEMPTS = 20;

  private final ObjectMapper json = new ObjectMapper();
  private final HttpClient http =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private final Driver driver;
  private String session;

  /** Starts a browser, or aborts the test if {@code chromedriver} isn't installed. */
  public Browser() throws Exception {
    Assumptions.assumeTrue(
        Stream.of(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator))
            .anyMatch(folder -> Files.isExecutable(Path.of(folder, "chromedriver"))),
        "chromedriver is not on the PATH");
    driver = startDriver();
    session = "http://127.0.0.1:" + driver.port() + "/session";
    // Chromium has no sandbox for root, which is the user of many build containers.
    List<String> options =
        List.of(
            "--headless",
            "--hide-scrollbars",
            "--no-sandbox",
            "--disable-gpu",
            "--disable-dev-shm-usage",
            "--no-proxy-server",
            "--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1");
    session +=
        "/"
            + post(
                    "",
                    Map.of(
                        "capabilities",
                        Map.of(
                            "alwaysMatch", Map.of("goog:chromeOptions", Map.of("args", options)))))
                .path("sessionId")
                .asText();
    screen(1280, "light");
  }

  private record Driver(Process process, int port) {}

  /**
   * Starts {@code chromedriver}, repeatedly if necessary. The program chooses a port that is free
   * for IPv6, and exits if the port is in use for IPv4.
   */
  private static Driver startDriver() throws IOException {
    for (int attempt = 1; ; attempt++) {
      Process process =
          new ProcessBuilder("chromedriver", "--port=0")
              .redirectError(ProcessBuilder.Redirect.DISCARD)
              .start();
      BufferedReader lines = process.inputReader();
      StringBuilder output = new StringBuilder();
      for (String line = lines.readLine(); line != null; line = lines.readLine()) {
        if (line.contains("successfully")) {
          return new Driver(process, Integer.parseInt(line.replaceAll("\\D", "")));
        }
        output.append('\n').append(line);
      }
      if (attempt == START_ATTEMPTS || !output.toString().contains("port not available")) {
        throw new IOException("chromedriver: exited (expected: a started server)" + output);
      }
    }
  }

  private JsonNode post(String path, Map<String, ?> body) throws Exception {
    HttpResponse<String> response =
        http.send(
            HttpRequest.newBuilder(URI.create(session + path))
                .timeout(Until.LIMIT)
                .POST(HttpRequest.BodyPublishers.ofString(json.writeValueAsString(body)))
                .build(),
            HttpResponse.BodyHandlers.ofString());
    assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
    return json.readTree(response.body()).path("value");
  }

  private JsonNode devTools(String command, Map<String, ?> parameters) throws Exception {
    return post("/goog/cdp/execute", Map.of("cmd", command, "params", parameters));
  }

  public void open(String url) throws Exception {
    post("/url", Map.of("url", url));
  }

  public void reload() throws Exception {
    post("/refresh", Map.of());
  }

  /** Returns the text in the clipboard. */
  public String clipboard() throws Exception {
    post(
        "/permissions", Map.of("descriptor", Map.of("name", "clipboard-read"), "state", "granted"));
    return evaluate("navigator.clipboard.readText()");
  }

  public void screen(int width, String colorScheme) throws Exception {
    devTools(
        "Emulation.setDeviceMetricsOverride",
        Map.of("width", width, "height", 800, "deviceScaleFactor", 1, "mobile", false));
    devTools(
        "Emulation.setEmulatedMedia",
        Map.of("features", List.of(Map.of("name", "prefers-color-scheme", "value", colorScheme))));
  }

  /** Returns the value of a JavaScript expression as text. */
  public String evaluate(String expression, String... arguments) throws Exception {
    return post("/execute/sync", Map.of("script", "return " + expression, "args", arguments))
        .asText();
  }

  public String text(String id) throws Exception {
    return evaluate("document.getElementById(arguments[0]).textContent", id);
  }

  /** Waits until an element contains all of these texts. */
  public void await(String id, String... texts) throws Exception {
    try {
      Until.met(() -> Stream.of(texts).allMatch(text(id)::contains));
    } catch (AssertionError e) {
      throw new AssertionError(
          id + " lacks " + List.of(texts) + ": " + evaluate("document.body.innerText"), e);
    }
  }

  /** Waits until an element contains none of these texts. */
  public void awaitWithout(String id, String... texts) throws Exception {
    try {
      Until.met(() -> Stream.of(texts).noneMatch(text(id)::contains));
    } catch (AssertionError e) {
      throw new AssertionError(
          id + " has one of " + List.of(texts) + ": " + evaluate("document.body.innerText"), e);
    }
  }

  /** Begins to record each text that an element has, however briefly, for {@link #history}. */
  public void record(String id) throws Exception {
    evaluate(
        """
        (box => {
          const texts = box.history = new Set();
          new MutationObserver(() => texts.add(box.textContent))
            .observe(box, {subtree: true, childList: true, characterData: true});
        })(document.getElementById(arguments[0]))\
        """,
        id);
  }

  /** Returns the texts that an element has had since {@link #record}. */
  public List<String> history(String id) throws Exception {
    return List.of(
        json.readValue(
            evaluate("JSON.stringify([...document.getElementById(arguments[0]).history])", id),
            String[].class));
  }

  /** Waits until a button is enabled, and presses it by the keyboard. */
  public void press(String label) throws Exception {
    type("button[aria-label='" + label + "'][aria-disabled=false]", "\uE007");
  }

  /** Waits for an element, gives it the focus and presses keys. */
  public void type(String selector, String keys) throws Exception {
    Until.met(() ->
        evaluate(
                "[...document.querySelectorAll(arguments[0])].map(one => one.focus()).length",
                selector)
            .equals("1"));
    post(
        "/actions",
        Map.of(
            "actions",
            List.of(
                Map.of(
                    "type",
                    "key",
                    "id",
                    "keyboard",
                    "actions",
                    keys.chars()
                        .mapToObj(Character::toString)
                        .flatMap(key ->
                            Stream.of("keyDown", "keyUp")
                                .map(type -> Map.of("type", type, "value", key)))
                        .toList()))));
  }

  /** Writes an image of the whole page into {@code target/screenshots}. */
  public Path screenshot(String name) throws Exception {
    return Files.write(
        Files.createDirectories(Path.of("target", "screenshots")).resolve(name + ".png"),
        Base64.getDecoder()
            .decode(
                devTools("Page.captureScreenshot", Map.of("captureBeyondViewport", true))
                    .path("data")
                    .asText()));
  }

  @Override
  public void close() {
    try {
      http.sendAsync(
              HttpRequest.newBuilder(URI.create(session)).DELETE().build(),
              HttpResponse.BodyHandlers.discarding())
          .join();
    } finally {
      driver.process().destroy();
    }
  }
}
