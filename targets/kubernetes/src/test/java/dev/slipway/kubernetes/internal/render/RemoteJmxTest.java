package dev.slipway.kubernetes.internal.render;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.slipway.kubernetes.internal.render.compatibility.FormerPod;
import dev.slipway.kubernetes.internal.render.image.ContainerLayout;
import dev.slipway.kubernetes.internal.render.image.RemoteJmx;
import dev.slipway.kubernetes.internal.render.image.StartScript;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.TimeUnit;
import javax.security.auth.Subject;
import javax.security.auth.callback.Callback;
import javax.security.auth.callback.NameCallback;
import javax.security.auth.callback.PasswordCallback;
import javax.security.auth.login.AppConfigurationEntry;
import javax.security.auth.login.AppConfigurationEntry.LoginModuleControlFlag;
import javax.security.auth.login.Configuration;
import javax.security.auth.login.LoginContext;
import javax.security.auth.login.LoginException;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the files with the login for JMX, which bash writes and the classes of the JVM read. */
@Timeout(300)
@EnabledOnOs(value = OS.LINUX, disabledReason = "runs a script of pods")
class RemoteJmxTest {
  @TempDir private Path folder;

  /** Runs the script and returns its output. */
  private String writeLoginFiles(String user, String password) throws Exception {
    Files.writeString(folder.resolve("username"), user);
    Files.writeString(folder.resolve("password"), password);
    String script =
        "set -eu\n"
            + RemoteJmx.LOGIN_FILES
                .replace("/etc/jmx-login", folder.toString())
                .replace(ContainerLayout.SCRATCH + "/jmx.", folder + "/jmx.");
    Process bash;
    try {
      ProcessBuilder process = new ProcessBuilder("bash", "-c", script).redirectErrorStream(true);
      process.environment().put("LC_ALL", "C.UTF-8");
      bash = process.start();
    } catch (IOException e) {
      System.err.printf("%n*** NOT RUN: the login for JMX, which needs bash: %s ***%n%n", e);
      return Assumptions.abort(e.toString());
    }
    String output = new String(bash.getInputStream().readAllBytes(), UTF_8);
    assertThat(bash.waitFor(3, TimeUnit.MINUTES)).isTrue();
    assertThat(bash.exitValue()).isEqualTo(output.isEmpty() ? 0 : 1);
    return output;
  }

  private void logIn(String user, String password) throws LoginException {
    Map<String, String> options = Map.of("passwordFile", folder.resolve("jmx.password").toString());
    new LoginContext(
            "jmx",
            new Subject(),
            callbacks -> {
              for (Callback callback : callbacks) {
                if (callback instanceof NameCallback name) {
                  name.setName(user);
                } else {
                  ((PasswordCallback) callback).setPassword(password.toCharArray());
                }
              }
            },
            new Configuration() {
              @Override
              public AppConfigurationEntry[] getAppConfigurationEntry(String name) {
                return new AppConfigurationEntry[] {
                  new AppConfigurationEntry(
                      "com.sun.jmx.remote.security.FileLoginModule",
                      LoginModuleControlFlag.REQUIRED,
                      options)
                };
              }
            })
        .login();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "secret",
        "two words",
        "a b c d",
        "#x y",
        "back\\slash 100% $HOME `id`",
        "пароль 鮪",
        "-n",
        "tab\there"
      })
  void acceptsAnyPassword(String password) throws Exception {
    assertThat(writeLoginFiles("admin", password)).isEmpty();

    logIn("admin", password);
    assertThatThrownBy(() -> logIn("admin", "two")).isInstanceOf(LoginException.class);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"admin", "a!b#c", "first.last@example.com", "[x]^_`{|}~\"'$&", "DOMAIN/me"})
  void grantsReadOnlyAccess(String user) throws Exception {
    assertThat(writeLoginFiles(user, "secret")).isEmpty();

    logIn(user, "secret");
    Properties permissions = new Properties();
    try (InputStream file = Files.newInputStream(folder.resolve("jmx.access"))) {
      permissions.load(file);
    }
    assertThat(permissions).containsExactly(Map.entry(user, "readonly"));
  }

  @Test
  void removesLineEndsFromLogin() throws Exception {
    assertThat(writeLoginFiles(" admin\r\n", "two words\r\n")).isEmpty();

    logIn("admin", "two words");
  }

  @ParameterizedTest
  @CsvSource(
      quoteCharacter = '"',
      value = {
        "a:b, ':'",
        "a=b, '='",
        "a b, ' '",
        "a\\b, '\\'",
        "#r, '#'",
        "!r, '!'",
        "jürgen, 'ü'"
      })
  void refusesUnsupportedUserName(String user, String refused) throws Exception {
    assertThat(writeLoginFiles(user, "secret"))
        .startsWith("ERROR The user name in the Secret for JMX is '" + user + "', with " + refused)
        .contains("(expected: ASCII without blanks, ':', '=' and '\\'");
    assertThat(folder.resolve("jmx.password")).doesNotExist();
  }

  @Test
  void restoresScriptOfEarlierVersions() {
    String script = StartScript.plain().after(RemoteJmx.LOGIN_FILES.lines().toList()).text();

    assertThat(FormerPod.file(StartScript.FILE, script))
        .isEqualTo(
            StartScript.plain()
                .after(
                    List.of(
                        "user=$(cat /etc/jmx-login/username)",
                        "(umask 077; echo \"$user $(cat /etc/jmx-login/password)\" > "
                            + ContainerLayout.SCRATCH
                            + "/jmx.password)",
                        "echo \"$user readonly\" > " + ContainerLayout.SCRATCH + "/jmx.access"))
                .text());
  }
}
