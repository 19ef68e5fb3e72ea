package dev.slipway.strimzi.internal.deploying;

import com.fasterxml.jackson.databind.JsonNode;
import dev.slipway.core.internal.access.PortAccess;
import dev.slipway.core.internal.access.SourceRanges;
import dev.slipway.core.internal.plan.UserPlan;
import dev.slipway.strimzi.internal.resource.Resource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Finds the listeners of a Kafka resource that every address can use without credentials. */
final class OpenListeners {
  private OpenListeners() {}

  /** Returns the paths in the specification of those that have load balancers. */
  static Set<String> withLoadBalancers(Resource kafka) {
    JsonNode authorization = kafka.json().at("/spec/kafka/authorization");
    if (!authorization.isMissingNode()
        && !texts(authorization.path("superUsers")).contains(UserPlan.ANONYMOUS)) {
      return Set.of();
    }
    Set<String> places = new HashSet<>();
    for (JsonNode listener : kafka.json().at("/spec/kafka/listeners")) {
      if (listener.path("type").asText().equals("loadbalancer")
          && !listener.at("/authentication/type").isTextual()
          && SourceRanges.admitAll(texts(listener.at("/configuration/loadBalancerSourceRanges")))) {
        places.add(PortAccess.placeOfListener(listener.path("name").asText()));
      }
    }
    return Collections.unmodifiableSet(places);
  }

  private static List<String> texts(JsonNode list) {
    List<String> texts = new ArrayList<>();
    list.forEach(element -> texts.add(element.asText()));
    return texts;
  }
}
