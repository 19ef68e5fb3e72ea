package dev.slipway.core.model;

import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import dev.slipway.core.internal.text.InvalidValueException;
import dev.slipway.core.internal.text.PrintableText;
import java.util.List;
import java.util.Optional;

/** The source of the host name or IP address that a broker advertises. */
@JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "from")
@JsonSubTypes({
  @JsonSubTypes.Type(value = HostSource.OneForAll.class, name = "host"),
  @JsonSubTypes.Type(value = HostSource.OneEach.class, name = "hosts"),
  @JsonSubTypes.Type(value = HostSource.Template.class, name = "template"),
  @JsonSubTypes.Type(value = HostSource.OfNodes.class, name = "nodes")
})
public sealed interface HostSource {
  /**
   * Returns the host that is configured for a broker. It is empty if none is configured for it, or
   * if the address of a Kubernetes node is used.
   *
   * @param broker the index of the broker, from 0 on
   */
  default Optional<String> given(int broker) {
    return Optional.empty();
  }

  /** Returns the specified host of a broker whose id may differ from its index. */
  default Optional<String> given(int index, int id) {
    return given(this instanceof Template ? id : index);
  }

  /**
   * One host for all brokers, which differ by their ports.
   *
   * @param host a DNS name or an IP address
   */
  record OneForAll(@Format(TextFormat.HOST) String host) implements HostSource {
    /** Normalizes the host. */
    public OneForAll {
      host = TextFormat.HOST.normalize(host);
    }

    @Override
    public Optional<String> given(int broker) {
      return Optional.of(host);
    }
  }

  /**
   * A separate host for each broker, in the order of the brokers.
   *
   * @param hosts the DNS names or IP addresses, one for each broker
   */
  record OneEach(@Format(TextFormat.HOST) List<String> hosts) implements HostSource {
    /** Normalizes the hosts and copies the list. */
    public OneEach {
      hosts = hosts.stream().map(TextFormat.HOST::normalize).toList();
    }

    @Override
    public Optional<String> given(int broker) {
      return broker < hosts.size() ? Optional.of(hosts.get(broker)) : Optional.empty();
    }
  }

  /**
   * A host name that contains the id of the broker.
   *
   * @param template a DNS name with the placeholder {@value #ID} for the broker's id
   */
  record Template(@Format(TextFormat.HOST_TEMPLATE) String template) implements HostSource {
    /** The placeholder for the broker's id. */
    public static final String ID = "{id}";

    /** Rejects a template without the placeholder, since all brokers would have the same host. */
    public Template {
      template = TextFormat.HOST_TEMPLATE.normalize(template);
      if (!template.contains(ID)) {
        throw new InvalidValueException(
            "host template",
            "'" + PrintableText.of(template) + "'",
            ID + " where the broker's id goes");
      }
    }

    @Override
    public Optional<String> given(int broker) {
      return Optional.of(template.replace(ID, Integer.toString(broker)));
    }
  }

  /**
   * The address of a node of the Kubernetes cluster.
   *
   * @param preferred the type of address to use if a Kubernetes node has several
   */
  record OfNodes(NodeAddressType preferred) implements HostSource {}
}
