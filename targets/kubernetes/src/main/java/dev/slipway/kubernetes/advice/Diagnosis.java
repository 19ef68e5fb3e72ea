package dev.slipway.kubernetes.advice;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import dev.slipway.core.problem.NotReadyException.NodeFailure;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The problems of a Kafka cluster, as found in Kubernetes objects and in the logs of its nodes.
 *
 * @param cluster the cluster's name
 * @param nodes the nodes that don't serve or whose claims are being deleted, with reasons
 * @param losses the nodes whose data is lost, with the consequences
 */
@JsonIgnoreProperties(value = "healthy", allowGetters = true)
public record Diagnosis(String cluster, List<NodeFailure> nodes, List<Loss> losses) {
  /** Copies the lists. */
  public Diagnosis {
    nodes = List.copyOf(nodes);
    losses = List.copyOf(losses);
  }

  /** Checks whether every node serves, and has a volume whose claim isn't being deleted. */
  public boolean isHealthy() {
    return nodes.isEmpty() && losses.isEmpty();
  }

  /**
   * Returns all problems, first the losses, since they are often the reason why nodes don't serve.
   */
  @Override
  public String toString() {
    return "Cluster '"
        + cluster
        + "': "
        + (nodes.isEmpty() ? "every server is ready" : "not every server is ready")
        + Stream.concat(losses.stream(), nodes.stream())
            .map(found -> "\n  - " + found)
            .collect(Collectors.joining());
  }

  /**
   * A loss of data by nodes of one kind.
   *
   * @param nodes the names of the nodes
   * @param consequence the effect on the cluster
   * @param fix the possible remedy for users
   */
  public record Loss(List<String> nodes, String consequence, String fix) {
    /** Copies the list. */
    public Loss {
      nodes = List.copyOf(nodes);
    }

    @Override
    public String toString() {
      return "data lost: " + String.join(", ", nodes) + "; " + consequence + "\n    fix: " + fix;
    }
  }
}
