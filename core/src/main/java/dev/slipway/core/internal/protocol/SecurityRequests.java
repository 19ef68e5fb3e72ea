package dev.slipway.core.internal.protocol;

import dev.slipway.core.plan.Endpoint;
import dev.slipway.core.plan.ListenerSecurity;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.Socket;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLSocket;
import javax.security.sasl.SaslException;

/**
 * Reads the certificate and the permissions of the node at one address, and of no other. Each
 * method throws an {@link IOException} if there is no valid response in time.
 *
 * @param address the address to connect to
 * @param security the protocol and the credentials
 * @param timeout the time limit for connecting, and for each response
 */
public record SecurityRequests(Endpoint address, ListenerSecurity security, Duration timeout) {
  private static final int DESCRIBE_ACLS = 29;
  private static final int ANY = 1;
  private static final int CLUSTER_AUTHORIZATION_FAILED = 31;

  /** Returns the certificate of the node, which has to be valid for a host. */
  public X509Certificate certificate(String host) throws IOException {
    try (Socket socket = KafkaProtocolClient.connect(address, timeout);
        SSLSocket tls = TlsSockets.over(socket, host, security)) {
      return (X509Certificate) tls.getSession().getPeerCertificates()[0];
    }
  }

  /** Checks whether the node accepts the password or the token. */
  public boolean authenticates() throws IOException {
    try {
      KafkaProtocolClient.open(address, security, timeout).close();
      return true;
    } catch (SaslException refused) {
      return false;
    }
  }

  /** Returns the ACLs that the node applies; empty if the client may not read them. */
  public Optional<List<Acl>> acls() throws IOException {
    try (KafkaProtocolClient client = KafkaProtocolClient.open(address, security, timeout)) {
      DataInputStream response = client.request(DESCRIBE_ACLS, 1, SecurityRequests::writeAnyAcl);
      response.readInt(); // throttle time
      short error = response.readShort();
      String reason = KafkaProtocolClient.text(response);
      if (error == CLUSTER_AUTHORIZATION_FAILED) {
        return Optional.empty();
      }
      KafkaProtocolClient.require(error, 0, "Kafka's error code for '" + reason + "'");
      List<Acl> acls = new ArrayList<>();
      for (int resources = response.readInt(); resources > 0; resources--) {
        byte type = response.readByte();
        String name = KafkaProtocolClient.text(response);
        byte pattern = response.readByte();
        for (int entries = response.readInt(); entries > 0; entries--) {
          acls.add(
              new Acl(
                  type,
                  name,
                  pattern,
                  KafkaProtocolClient.text(response),
                  KafkaProtocolClient.text(response),
                  response.readByte(),
                  response.readByte()));
        }
      }
      return Optional.of(acls);
    }
  }

  private static void writeAnyAcl(DataOutputStream filter) throws IOException {
    filter.writeByte(ANY); // resource type
    filter.writeShort(-1); // resource name
    filter.writeByte(ANY); // pattern type
    filter.writeShort(-1); // principal
    filter.writeShort(-1); // host
    filter.writeByte(ANY); // operation
    filter.writeByte(ANY); // permission type
  }

  /**
   * An ACL, with the codes of Kafka's protocol.
   *
   * @param resourceType the type of the resource
   * @param name the name of the resource, or its beginning
   * @param patternType the meaning of the name
   * @param principal the principal, with its type
   * @param host the address of the client
   * @param operation the operation
   * @param permissionType whether the operation is allowed or denied
   */
  public record Acl(
      byte resourceType,
      String name,
      byte patternType,
      String principal,
      String host,
      byte operation,
      byte permissionType) {}
}
