package dev.slipway.core.planning.internal.check;

import dev.slipway.core.facts.KubernetesFacts;
import dev.slipway.core.internal.advice.Option;
import dev.slipway.core.internal.listener.ListenerNeeds;
import dev.slipway.core.internal.version.Version;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.HostSource;
import dev.slipway.core.model.TextFormat;
import dev.slipway.core.planning.internal.input.ConnectString;
import dev.slipway.core.planning.internal.input.GoExpression;
import dev.slipway.core.planning.internal.input.PlanningContext;
import dev.slipway.core.planning.internal.input.ProblemList;
import dev.slipway.core.planning.internal.input.ResourceNames;
import dev.slipway.core.planning.internal.input.TextSyntax;
import dev.slipway.core.problem.ProblemCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Checks the format of every text in a specification, including its exposures and its mesh. */
final class TextChecks {
  private static final List<String> EFFECTS =
      List.of("NoSchedule", "PreferNoSchedule", "NoExecute");

  /** The formats for which users often write a list into one text. */
  private static final Set<TextFormat> LISTED =
      Set.of(
          TextFormat.HOST,
          TextFormat.HOST_AND_PORT,
          TextFormat.IP_ADDRESS,
          TextFormat.CIDR,
          TextFormat.OBJECT_NAME);

  private static final Rule NONE = new Rule(ProblemCode.TEXT_INVALID, text -> true, "", "");

  private TextChecks() {}

  static void run(PlanningContext inputs, List<SpecText> ofSpec, ProblemList problems) {
    List<SpecText> valid = new ArrayList<>();
    withExposures(ofSpec, inputs.needs()).stream()
        .filter(text -> !isDerived(text, inputs.spec().name()))
        // SASL with passwords in the specification has no Secret.
        .filter(text -> !(text.place().equals("kafka.sasl.source") && text.value().isEmpty()))
        .forEach(text -> {
          if (check(text, problems)) {
            valid.add(text);
          }
        });
    MisreadValues.problems(inputs.spec(), valid, inputs.former()).forEach(problems::add);
    if (inputs.facts() instanceof KubernetesFacts facts) {
      facts.metricRules().map(MisreadValues::ofConfigMap).orElse(List.of()).forEach(problems::add);
    }
  }

  /** Returns the texts of a specification and of the requirements of its exposures. */
  static List<SpecText> texts(ClusterSpec spec) {
    return withExposures(SpecText.of("", spec), ListenerNeeds.of(spec));
  }

  private static List<SpecText> withExposures(List<SpecText> ofSpec, ListenerNeeds exposures) {
    List<SpecText> texts = new ArrayList<>(ofSpec);
    for (int i = 0; i < exposures.needs().size(); i++) {
      String place = "listeners[" + exposures.names().get(i) + "].exposure";
      texts.addAll(SpecText.of(place, exposures.needs().get(i)));
    }
    exposures.entrances().forEach((place, needs) -> texts.addAll(SpecText.of(place, needs)));
    return texts;
  }

  /**
   * Returns whether a text is a namespace with the name of the cluster, which is checked as that
   * name.
   */
  private static boolean isDerived(SpecText text, String cluster) {
    return text.place().startsWith("namespaces.") && text.value().equals(cluster);
  }

  /** Reports a text with a wrong format, and returns whether the format is right. */
  private static boolean check(SpecText text, ProblemList problems) {
    Rule rule = rule(text);
    boolean isValid = rule.valid.test(text.value());
    if (!isValid) {
      List<String> parts = Stream.of(text.value().split(",", -1)).map(String::strip).toList();
      boolean several =
          LISTED.contains(text.format()) && parts.size() > 1 && parts.stream().allMatch(rule.valid);
      problems.error(
          rule.code,
          text.place(),
          text.value(),
          several ? "one value in each string: " + rule.expectation : rule.expectation,
          several ? "pass each value separately: " + String.join(" and ", parts) : rule.fix);
    }
    return isValid;
  }

  private static Rule rule(SpecText text) {
    return switch (text.format()) {
      case CLUSTER_NAME, LISTENER_NAME, NAMESPACE, SERVICE_NAME, OBJECT_NAME, STORAGE_CLASS ->
          name(text);
      case LABEL_KEY, LABEL_VALUE, TAINT_EFFECT, VARIABLE_NAME -> metadata(text);
      case HOST, HOST_TEMPLATE, HOST_AND_PORT, IP_ADDRESS, CIDR, TRUST_DOMAIN -> address(text);
      case IMAGE, VERSION, RELEASE, FILE_PATH, REGULAR_EXPRESSION -> program(text);
      case CHROOT ->
          new Rule(
              ProblemCode.CHROOT_INVALID,
              ConnectString::isChroot,
              "an absolute path such as /kafka, without a slash at its end and not below"
                  + " /zookeeper",
              "correct the path, or remove the chroot if no other cluster uses the root");
      case TOPIC_NAME ->
          new Rule(
              ProblemCode.TOPIC_NAME_INVALID,
              TextSyntax::isTopic,
              "1 to 249 letters, digits, dots, underscores and hyphens",
              "rename the topic");
      case USER_NAME ->
          new Rule(
              ProblemCode.USER_INVALID,
              TextSyntax::isUser,
              "letters, digits, hyphens, dots, underscores and @, beginning with a letter or digit, at most "
                  + TextSyntax.USER_LENGTH
                  + " characters",
              "rename the user");
      case TOPIC_PATTERN ->
          new Rule(
              ProblemCode.USER_INVALID,
              TextSyntax::isTopicPattern,
              "the name of a topic, a prefix followed by *, or * alone",
              "correct the name");
      case ID_PATTERN ->
          new Rule(
              ProblemCode.USER_INVALID,
              TextSyntax::isIdPattern,
              "an id, a prefix followed by *, or * alone",
              "correct the id");
      case APPLICATION_ID ->
          new Rule(
              ProblemCode.USER_INVALID,
              TextSyntax::isTopic,
              "letters, digits, dots, underscores and hyphens, since topics are named after it",
              "use the application.id");
      case SECRET_KEY ->
          new Rule(
              ProblemCode.TEXT_INVALID,
              TextSyntax::isTopic,
              "letters, digits, dots, underscores and hyphens",
              "use a key that kubectl describe secret shows");
      case PORT_NAME ->
          new Rule(
              ProblemCode.LAYOUT_INVALID,
              TextSyntax::isPortName,
              "at most 15 lower-case letters, digits and single hyphens between them, with a letter",
              "rename the port");
      case FOLDER_NAME ->
          new Rule(
              ProblemCode.LAYOUT_INVALID,
              TextSyntax::isTopic,
              "one name of letters, digits, dots, underscores and hyphens",
              "use the name of the folder at the top of the volume, such as data");
      case URL ->
          new Rule(
              ProblemCode.TEXT_INVALID,
              TextSyntax::isUrl,
              "https://host/path without a query, or http://localhost:port/path",
              "use the jwks_uri that the issuer publishes");
      case IDENTITY ->
          new Rule(
              ProblemCode.TEXT_INVALID,
              value -> value.matches("[^\\p{Cc}\\p{Zl}\\p{Zp}]{1,1024}") && !value.contains("${"),
              "one line of 1 to 1,024 characters, without ${",
              "write the value as the certificate or the token has it");
      // Other checks validate these, since they depend on other values or on the version of the
      // server.
      case CONNECT_STRING, SETTING_NAME, RESOURCE_NAME -> NONE;
      case QUANTITY, SETTING_VALUE, SECRET, FREE_TEXT -> NONE;
    };
  }

  private static Rule name(SpecText text) {
    return switch (text.format()) {
      case CLUSTER_NAME ->
          new Rule(
              ProblemCode.NAME_NOT_DNS,
              // Names that are too long have an error of their own.
              name -> name.length() > ResourceNames.LABEL_LENGTH || TextSyntax.isDnsLabel(name),
              TextSyntax.DNS_LABEL_WORDS,
              "rename the cluster");
      case LISTENER_NAME ->
          new Rule(
              ProblemCode.LISTENER_NAME,
              TextSyntax::isListener,
              TextSyntax.DNS_LABEL_WORDS
                  + ", without two hyphens in a row, at most "
                  + TextSyntax.LISTENER_LENGTH
                  + " characters",
              "rename the listener");
      case NAMESPACE ->
          new Rule(
              ProblemCode.NAME_NOT_DNS,
              TextSyntax::isNamespace,
              TextSyntax.NAMESPACE_WORDS,
              "use another namespace");
      case SERVICE_NAME ->
          new Rule(
              ProblemCode.NAME_NOT_DNS,
              TextSyntax::isDnsLabel,
              TextSyntax.DNS_LABEL_WORDS + "; an address can't have an alias",
              "use the name only, such as old-kafka, without its namespace and domain");
      default ->
          new Rule(
              ProblemCode.NAME_NOT_DNS,
              name ->
                  TextSyntax.isDnsSubdomain(name)
                      || (text.format() == TextFormat.STORAGE_CLASS && name.isEmpty()),
              "a DNS subdomain: lower-case letters, digits, hyphens and dots",
              "use the name that kubectl get shows");
    };
  }

  private static Rule metadata(SpecText text) {
    return switch (text.format()) {
      case LABEL_KEY ->
          new Rule(
              ProblemCode.LABEL_INVALID,
              TextSyntax::isLabelKey,
              "an optional DNS subdomain and a slash, then at most 63 letters, digits, hyphens,"
                  + " underscores and dots",
              "correct the key");
      case LABEL_VALUE ->
          new Rule(
              ProblemCode.LABEL_INVALID,
              TextSyntax::isLabelValue,
              "at most 63 letters, digits, hyphens, underscores and dots",
              "shorten or correct the value");
      case TAINT_EFFECT ->
          new Rule(
              ProblemCode.LABEL_INVALID,
              EFFECTS::contains,
              "one of " + EFFECTS,
              "correct the effect, or omit the effect to tolerate all effects");
      default ->
          new Rule(
              ProblemCode.ENVIRONMENT_INVALID,
              TextSyntax::isEnvironmentName,
              "letters, digits and underscores, not beginning with a digit",
              "rename the variable");
    };
  }

  private static Rule address(SpecText text) {
    return switch (text.format()) {
      case HOST, HOST_TEMPLATE ->
          new Rule(
              ProblemCode.ADVERTISED_HOST_INVALID,
              host -> TextSyntax.isHost(host.replace(HostSource.Template.ID, "0")),
              "a DNS name or an address, without scheme and port",
              "set a host that external clients can resolve");
      case HOST_AND_PORT ->
          new Rule(
              ProblemCode.MONITORING_VALUE,
              ConnectString::isServer,
              "host:port, such as alerts:9093",
              "use host and port only, without scheme and path");
      case IP_ADDRESS ->
          new Rule(
              ProblemCode.TEXT_INVALID,
              TextSyntax::isAddress,
              "an IPv4 or IPv6 address",
              "use an address such as 10.0.0.7");
      case CIDR ->
          new Rule(
              ProblemCode.TEXT_INVALID,
              TextSyntax::isCidr,
              "a range of addresses, such as 10.0.0.0/8",
              TextSyntax.isAddress(text.value())
                  ? "use " + text.value() + (text.value().indexOf(':') < 0 ? "/32" : "/128")
                  : "use an address, a slash and the prefix length");
      default ->
          new Rule(
              ProblemCode.TEXT_INVALID,
              TextSyntax::isTrustDomain,
              "letters, digits, dots, hyphens and underscores",
              "use the trust domain of the mesh, such as cluster.local");
    };
  }

  private static Rule program(SpecText text) {
    return switch (text.format()) {
      case IMAGE ->
          new Rule(
              ProblemCode.IMAGE_INVALID,
              TextSyntax::isImage,
              "a reference such as apache/kafka:3.9.2 or one with a registry or a digest",
              "correct the reference");
      case VERSION ->
          new Rule(
              ProblemCode.VERSION_UNREADABLE,
              version -> Version.of(version).isPresent(),
              "numbers and dots, such as 3.9.2",
              "use the number of a release; set a custom build with " + Option.IMAGE);
      case RELEASE ->
          new Rule(
              ProblemCode.VERSION_UNREADABLE,
              TextSyntax::isLabelValue,
              "a version such as 2.42.0",
              "use the number of a release");
      case FILE_PATH ->
          new Rule(
              ProblemCode.MONITORING_VALUE,
              TextSyntax::isFilePath,
              "a path without white space, quotes and equals signs, such as /opt/jmx/agent.jar",
              "correct the path");
      default ->
          new Rule(
              ProblemCode.MONITORING_VALUE,
              expression -> GoExpression.refusal(expression).isEmpty(),
              "a regular expression in the syntax of Go"
                  + GoExpression.refusal(text.value()).map(reason -> ": " + reason).orElse(""),
              "correct the regular expression");
    };
  }

  /** The rule for a text, with the error for invalid ones. */
  private record Rule(ProblemCode code, Predicate<String> valid, String expectation, String fix) {}
}
