/**
 * Probes that check whether a running cluster matches its plan. {@link dev.slipway.verify.existing}
 * reads a cluster that has no plan.
 *
 * <p>Applications do not call the probes directly: {@code verify()} of a deployment works as soon
 * as this artifact is on the class path.
 *
 * <pre>{@code
 * VerificationReport report = deployment.verify();
 * System.out.println(report);
 * report.orThrow();
 * }</pre>
 *
 * <p>The package uses only API of kafka-clients that 3.9 and 4.x have in common.
 */
@NullMarked
package dev.slipway.verify;

import org.jspecify.annotations.NullMarked;
