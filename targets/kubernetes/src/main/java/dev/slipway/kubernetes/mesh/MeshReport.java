package dev.slipway.kubernetes.mesh;

import dev.slipway.core.problem.Severity;
import dev.slipway.kubernetes.spi.MeshFinding;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;

/**
 * A report with all findings of one check.
 *
 * @param subject the subject of the check, such as {@code mesh osm before the deployment}
 * @param findings the problems, errors first
 */
public record MeshReport(String subject, List<MeshFinding> findings) {
  /** Copies the findings without duplicates, errors first. */
  public MeshReport {
    findings =
        findings.stream().distinct().sorted(Comparator.comparing(MeshFinding::severity)).toList();
  }

  /** Checks whether the report has no errors. */
  public boolean passed() {
    return findings.stream().noneMatch(finding -> finding.severity() == Severity.ERROR);
  }

  /**
   * Returns this report if it has no errors.
   *
   * @throws MeshException if it has errors; its message is the report
   */
  public MeshReport orThrow() {
    if (!passed()) {
      throw new MeshException(this);
    }
    return this;
  }

  /** Returns the subject, and each finding with its fix. */
  @Override
  public String toString() {
    return subject
        + (findings.isEmpty()
            ? ": no findings"
            : " ("
                + (findings.size() == 1 ? "1 finding" : findings.size() + " findings")
                + ")\n"
                + findings.stream()
                    .map(finding -> "  - " + finding)
                    .collect(Collectors.joining("\n")));
  }
}
