package dev.slipway.core.planning.internal.check;

import dev.slipway.core.facts.BrokerProtocol;
import dev.slipway.core.facts.KubernetesFacts;
import dev.slipway.core.internal.advice.Option;
import dev.slipway.core.internal.image.KafkaImage;
import dev.slipway.core.internal.text.PrintableText;
import dev.slipway.core.internal.version.Version;
import dev.slipway.core.model.ConsumerLagSpec;
import dev.slipway.core.model.KafkaSpec;
import dev.slipway.core.model.MonitoringSpec;
import dev.slipway.core.model.PrometheusSpec;
import dev.slipway.core.model.TextFormat;
import dev.slipway.core.planning.internal.input.OfficialImages;
import dev.slipway.core.planning.internal.input.PlanningContext;
import dev.slipway.core.planning.internal.input.ProblemList;
import dev.slipway.core.planning.internal.input.TextSyntax;
import dev.slipway.core.problem.ProblemCode;
import java.util.List;
import java.util.Optional;

/** Checks the tags of images: missing ones, and versions without a published image. */
final class ImageChecks {
  private ImageChecks() {}

  static void run(PlanningContext inputs, List<SpecText> texts, ProblemList problems) {
    texts.stream()
        .filter(
            text -> text.format() == TextFormat.IMAGE && TextSyntax.isImageWithoutTag(text.value()))
        .forEach(text ->
            problems.warning(
                ProblemCode.IMAGE_UNTAGGED,
                text.place(),
                text.value(),
                "The image "
                    + PrintableText.of(text.value())
                    + " has no tag or digest, so a pod may start"
                    + " with a newer version at any restart.",
                "add the tag of the specified version"));
    if (inputs.facts() instanceof KubernetesFacts) {
      KafkaSpec kafka = inputs.spec().kafka();
      if (Version.of(kafka.version()).isPresent()) {
        kafka
            .image()
            .flatMap(KafkaImage::version)
            .filter(tagged -> !Optional.of(tagged).equals(BrokerProtocol.of(kafka.version())))
            .ifPresent(tagged ->
                problems.warning(
                    ProblemCode.IMAGE_OF_OTHER_VERSION,
                    "kafka.image",
                    kafka.image().orElseThrow(),
                    "an image of Kafka " + kafka.version() + ", as in kafka.version",
                    "set " + Option.VERSION + " to the version in the image"));
        checkPublished(
            "kafka.version",
            kafka.version(),
            kafka.image(),
            OfficialImages.kafka(kafka.version()),
            problems);
      }
      inputs
          .monitoring()
          .flatMap(MonitoringSpec::consumerLag)
          .ifPresent(lag -> checkLagExporter(lag, problems));
      inputs
          .monitoring()
          .flatMap(MonitoringSpec::prometheus)
          .ifPresent(prometheus -> checkPrometheus(prometheus, problems));
    }
  }

  private static void checkLagExporter(ConsumerLagSpec lag, ProblemList problems) {
    checkPublished(
        "monitoring.consumerLag.version",
        lag.version(),
        lag.image(),
        OfficialImages.lagExporter(lag.version()),
        problems);
  }

  private static void checkPrometheus(PrometheusSpec prometheus, ProblemList problems) {
    checkPublished(
        "monitoring.prometheus.version",
        prometheus.version(),
        prometheus.image(),
        OfficialImages.prometheus(prometheus.version()),
        problems);
  }

  private static void checkPublished(
      String place, String version, Optional<String> own, String official, ProblemList problems) {
    if (own.isEmpty() && !OfficialImages.isPublished(official)) {
      problems.error(
          ProblemCode.IMAGE_INVALID,
          place,
          version,
          "There is no image "
              + PrintableText.of(official)
              + ", since the tags have three numbers.",
          "set a version with three numbers, or set " + Option.IMAGE);
    }
  }
}
