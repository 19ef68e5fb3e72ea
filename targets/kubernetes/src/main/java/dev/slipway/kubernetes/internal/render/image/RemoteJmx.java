package dev.slipway.kubernetes.internal.render.image;

import dev.slipway.core.model.HostSource;
import dev.slipway.core.model.JmxSpec;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.EntrancePlan;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.kubernetes.spi.Contribution;
import dev.slipway.kubernetes.spi.RenderContext;
import dev.slipway.kubernetes.spi.WorkloadContribution;
import dev.slipway.kubernetes.spi.WorkloadContribution.Mount;
import dev.slipway.kubernetes.spi.WorkloadContribution.Variable;
import java.util.Optional;

/**
 * Configures the JVM of each broker for remote JMX. It listens at the port that external clients
 * connect to, and returns the host that they use.
 *
 * <p>The JVM accepts a password file only if no other user can read it, but in Kubernetes the pod's
 * group can read the files of a Secret. So the files are copied before each start.
 *
 * @see <a href="https://github.com/kubernetes/kubernetes/issues/81089">Kubernetes: mode of files of
 *     Secrets</a>
 */
public final class RemoteJmx {
  private static final String LOGIN = "jmx-login";
  private static final String FOLDER = "/etc/" + LOGIN;
  private static final String NODE_ADDRESS = "JMX_MACHINE";
  private static final String PASSWORDS = ContainerLayout.SCRATCH + "/jmx.password";
  private static final String ACCESS_FILE = ContainerLayout.SCRATCH + "/jmx.access";

  /**
   * Commands that write the password and access files from the Secret. The JVM splits lines of the
   * password file at white space, so a password with white space is hashed. The access file has the
   * format of properties, and the JVM exits if it can't parse it.
   */
  public static final String LOGIN_FILES =
      """
      read -r -d '' user < <(tr -d '\\r' < @FOLDER@/username) || :
      read -r -d '' password < <(tr -d '\\r' < @FOLDER@/password) || :
      refused=$(LC_ALL=C; printf %s "${user//[]!-9;<>-[^-~]/}")
      case $user in [#!]*) refused=${user:0:1} ;; esac
      if [ -z "$user" ] || [ -n "$refused" ]; then
        echo "ERROR The user name in the Secret for JMX is ${user@Q}${refused:+, with ${refused@Q}} (expected: ASCII without blanks, ':', '=' and '\\', and neither '#' nor '!' at the beginning)"
        exit 1
      fi
      if [[ $password == *[[:space:]]* ]]; then
        salt=$(head -c 24 /dev/urandom | base64)
        hash=$(printf %s "$salt$password" | sha512sum | sed 's/ .*//; s/../\\\\x&/g')
        password="$(printf %s "$salt" | base64 -w 0) $(printf "$hash" | base64 -w 0) SHA-512"
      fi
      (umask 077; printf '%s\\n' "$user $password" > @PASSWORDS@)
      echo "$user readonly" > @RIGHTS@
      """
          .replace("@FOLDER@", FOLDER)
          .replace("@PASSWORDS@", PASSWORDS)
          .replace("@RIGHTS@", ACCESS_FILE);

  private final JmxSpec spec;
  private final int firstId;
  private final EntrancePlan exposedPort;

  private RemoteJmx(ClusterPlan plan, EntrancePlan exposedPort) {
    this.spec = plan.spec().kafka().jmx().orElseThrow();
    this.firstId = plan.brokers().get(0).id();
    this.exposedPort = exposedPort;
  }

  public static Optional<RemoteJmx> of(RenderContext context) {
    return context
        .plan()
        .workload(NodeRole.BROKER)
        .flatMap(brokers -> context.plan().entrance(brokers.party(), EntrancePlan.JMX))
        .map(exposedPort -> new RemoteJmx(context.plan(), exposedPort));
  }

  public Contribution contribution() {
    WorkloadContribution.Builder brokers =
        WorkloadContribution.builder()
            .volume(LOGIN, new Mount(new Mount.Source.OfSecret(spec.login()), FOLDER))
            .preparation(
                LOGIN_FILES.stripTrailing(),
                "port=$(("
                    + exposedPort.gates().get(0).port()
                    + " + ${"
                    + ContainerLayout.POD_NAME
                    + "##*-}))",
                host(),
                "export "
                    + StartScript.SERVER_OPTIONS
                    + "=\"${"
                    + StartScript.SERVER_OPTIONS
                    + ":-} -Djava.rmi.server.hostname=$host"
                    + option("port", "$port")
                    + option("rmi.port", "$port")
                    + option("ssl", "false")
                    + option("authenticate", "true")
                    + option("password.file", PASSWORDS)
                    + option("access.file", ACCESS_FILE)
                    + "\"");
    if (hosts().filter(HostSource.OfNodes.class::isInstance).isPresent()) {
      // Each Kubernetes node accepts connections at each NodePort, so the address of the broker's
      // own node is always right.
      brokers.variable(NODE_ADDRESS, new Variable.Field("status.hostIP"));
    }
    return Contribution.none().with(NodeRole.BROKER, brokers.build());
  }

  private static String option(String name, String value) {
    return " -Dcom.sun.management.jmxremote." + name + "=" + value;
  }

  private Optional<HostSource> hosts() {
    return exposedPort.needs().hostSource();
  }

  /**
   * Returns the line that sets the host. Without an advertised host, clients connect through
   * forwarded ports.
   */
  private String host() {
    if (hosts().isEmpty()) {
      return "host=127.0.0.1";
    }
    if (hosts().get() instanceof HostSource.OfNodes) {
      return "host=$" + NODE_ADDRESS;
    }
    StringBuilder cases =
        new StringBuilder("case ${").append(ContainerLayout.POD_NAME).append("##*-} in");
    for (int broker = 0; broker < exposedPort.gates().size(); broker++) {
      cases
          .append(' ')
          .append(broker)
          .append(") host='")
          .append(hosts().get().given(broker, firstId + broker).orElse("").replace("'", ""))
          .append("';;");
    }
    return cases.append(" esac").toString();
  }
}
