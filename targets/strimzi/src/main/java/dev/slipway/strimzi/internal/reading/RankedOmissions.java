package dev.slipway.strimzi.internal.reading;

import dev.slipway.core.internal.finding.OmissionOrder;
import dev.slipway.core.model.OriginSpec;
import dev.slipway.core.problem.Omission;
import dev.slipway.core.problem.Omission.Impact;
import dev.slipway.core.problem.Problem;
import dev.slipway.kubernetes.internal.render.template.ResourceField;
import dev.slipway.verify.internal.existing.Omissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Collects the omissions of the resources of one cluster after they were read. */
final class RankedOmissions {
  private static final int MAX_OMISSIONS = 60_000;

  /** The fields whose omission changes what a client sees. */
  private static final Pattern OF_CLIENTS =
      Pattern.compile(
          "File.*|Kafka(Topic|User) .*|Kafka \\S+, (kind|spec\\.entityOperator\\.\\w+\\.watchedNamespace|spec\\.kafka\\.(authorization|config\\.|quotas|listeners\\[\\d+](\\.authentication|\\.tls|$)).*)");

  private final List<Omission> all = new ArrayList<>();

  /** The omissions that the specification stores, which therefore name no file. */
  private final List<Omission> stored = new ArrayList<>();

  /**
   * Collects the omissions.
   *
   * @param errors the problems that remain in the specification
   * @throws IllegalArgumentException if there are too many
   */
  RankedOmissions(
      List<ResourceField> resources,
      List<SettingsReader.Corrected> corrected,
      List<Problem> errors) {
    for (ResourceField resource : resources) {
      for (ResourceField.Omission omission : resource.omissions()) {
        if (all.size() == MAX_OMISSIONS) {
          throw new IllegalArgumentException(
              "The resources have more than "
                  + MAX_OMISSIONS
                  + " fields that a specification can't express, such as "
                  + omission
                  + "\n  fix: pass only the resources of one cluster, without such fields");
        }
        add(omission, FieldImpacts.of(omission), true);
      }
    }
    for (SettingsReader.Corrected setting : corrected) {
      Impact impact = setting.correction().impact();
      add(
          new ResourceField.Omission(setting.field(), setting.correction().reason(), true),
          impact,
          impact != Impact.OTHER);
    }
    errors.forEach(error -> all.add(Omissions.of(error)));
  }

  private void add(ResourceField.Omission omission, Impact impact, boolean mayBeNoticed) {
    all.add(new Omission(impact, omission.toString()));
    if (mayBeNoticed && OF_CLIENTS.matcher(omission.subject()).matches()) {
      stored.add(new Omission(impact, omission.subject() + ": " + omission.reason()));
    }
  }

  /** Returns all omissions, the worst first. */
  List<Omission> all() {
    return OmissionOrder.ranked(all.stream().distinct().toList());
  }

  /** Returns the origin with the omissions that a client can notice; empty if there are none. */
  Optional<OriginSpec> origin() {
    OriginSpec.Builder origin = OriginSpec.builder();
    OmissionOrder.ranked(stored).stream().map(Omission::text).distinct().forEach(origin::omission);
    return stored.isEmpty() ? Optional.empty() : Optional.of(origin.build());
  }
}
