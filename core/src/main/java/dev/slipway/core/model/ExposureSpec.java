package dev.slipway.core.model;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonTypeInfo;

/**
 * An exposure: the way in which clients outside the cluster reach a listener of every broker.
 *
 * <p>An exposure is an immutable value with equality. It declares its requirements, and the planner
 * allocates ports and names for them.
 *
 * <p>To add an exposure, implement this interface, and register a {@link SpecKind} for it so that
 * it can be stored as JSON. For Kubernetes, that provider also returns an {@code ExposureRenderer}.
 */
@JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "kind")
@JsonIgnoreProperties(value = "kind", allowGetters = true)
public interface ExposureSpec {
  /**
   * Returns the name of this kind of exposure in plans, problems and JSON, such as {@code
   * node-port-per-broker}.
   */
  String kind();

  /**
   * Returns the requirements of this exposure, from which the planner allocates ports and names.
   */
  ExposureNeeds needs();
}
