/**
 * The interfaces that a module implements to render its exposure, its mesh or monitoring for
 * Kubernetes.
 *
 * <p>{@link java.util.ServiceLoader} finds the <em>renderer</em> for the class of a value in the
 * specification, either itself or by the {@link dev.slipway.core.model.SpecKind} of an exposure. A
 * renderer is a pure function. The plan has allocated every name and port that it may use. It
 * returns a {@link dev.slipway.kubernetes.spi.Contribution}, which consists of objects and
 * additions to pods. Two renderers for one class are refused, and so are contributions that
 * contradict each other.
 *
 * <p>A module that contains both the value and its renderer declares {@code slipway-kubernetes} as
 * an optional dependency, so that users without Kubernetes don't get a Kubernetes client.
 */
@NullMarked
package dev.slipway.kubernetes.spi;

import org.jspecify.annotations.NullMarked;
