package dev.slipway.core.model;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import dev.slipway.core.internal.builder.CheckReturnValue;
import dev.slipway.core.internal.builder.SpecStyle;
import java.util.OptionalInt;
import java.util.Set;
import org.immutables.value.Value;

/** The restrictions that a service mesh imposes on pods, ports and service accounts. */
@Value.Immutable
@SpecStyle
@JsonDeserialize(as = ImmutableMeshRules.class)
public abstract class MeshRules {
  MeshRules() {}

  /** The ports that the containers of the mesh use in every pod. */
  public abstract Set<Integer> reservedPorts();

  /** The user id of the sidecar. The traffic of processes with this id isn't intercepted. */
  public abstract OptionalInt reservedUid();

  /** The address of the pod to which the sidecar forwards incoming connections. */
  public abstract Delivery delivery();

  /**
   * The way in which clients outside the mesh, which have no identity in it, reach an external
   * listener.
   */
  public abstract Outsiders outsiders();

  /**
   * The largest number of ports of a pod that can be excluded from the mesh. If unspecified, there
   * is no limit.
   */
  public abstract OptionalInt mostExcludedPorts();

  /**
   * Returns whether the name of a ServiceAccount may contain a dot. If unspecified, {@code true}.
   */
  @Value.Default
  public boolean dotInIdentityAllowed() {
    return true;
  }

  /**
   * Returns whether the server's sidecar rejects clients that no policy allows. If unspecified,
   * {@code true}.
   */
  @Value.Default
  public boolean authorizesOnServer() {
    return true;
  }

  /**
   * Checks whether a server that listens only on the pod's address receives incoming connections.
   */
  @JsonIgnore
  public boolean reachesPodAddress() {
    return delivery() == Delivery.POD_ADDRESS;
  }

  /** Returns a new builder of mesh rules. */
  public static Builder builder() {
    return ImmutableMeshRules.builder();
  }

  /**
   * Returns a builder that starts with the content of this value. Attributes that are set replace
   * the existing ones. Elements of lists and entries of maps are added.
   */
  @CheckReturnValue
  public Builder toBuilder() {
    return CopyBuilder.of(this, builder());
  }

  /** The address of a pod to which the sidecar forwards incoming connections. */
  public enum Delivery {
    /** The pod's own address. */
    POD_ADDRESS,
    /**
     * The address 127.0.0.1. A server that listens only on the pod's address receives no
     * connections.
     */
    LOOPBACK
  }

  /** The way in which clients outside the mesh reach a port of a pod inside the mesh. */
  public enum Outsiders {
    /** The port is excluded from the mesh, without mTLS, authorization and telemetry. */
    PORT_EXCLUDED,
    /** The sidecar accepts plaintext on the port. There is no mTLS, but policies still apply. */
    PORT_PERMISSIVE
  }

  /** Builds {@link MeshRules}. */
  public interface Builder {
    /** Adds ports to {@link MeshRules#reservedPorts()}. */
    Builder reservedPorts(int... ports);

    /** Sets {@link MeshRules#reservedUid()}. */
    Builder reservedUid(int uid);

    /** Sets {@link MeshRules#delivery()}. */
    Builder delivery(Delivery delivery);

    /** Sets {@link MeshRules#outsiders()}. */
    Builder outsiders(Outsiders outsiders);

    /** Sets {@link MeshRules#mostExcludedPorts()}. */
    Builder mostExcludedPorts(int ports);

    /** Sets {@link MeshRules#dotInIdentityAllowed()}. */
    Builder dotInIdentityAllowed(boolean allowed);

    /** Sets {@link MeshRules#authorizesOnServer()}. */
    Builder authorizesOnServer(boolean authorizes);

    /** Builds the value. */
    @CheckReturnValue
    MeshRules build();
  }
}
