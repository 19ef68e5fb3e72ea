package dev.slipway.core.internal.probe;

import dev.slipway.core.internal.protocol.AcceptedIssuers;
import dev.slipway.core.internal.protocol.ScramUsers;
import dev.slipway.core.internal.protocol.SecurityRequests;
import dev.slipway.core.plan.Endpoint;
import dev.slipway.core.plan.ListenerPlan;
import dev.slipway.core.plan.ListenerSecurity;
import java.io.IOException;
import java.security.Principal;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The security that one listener of one broker applies to a client at the moment. */
public interface BrokerSecurity {
  /** Returns the certificate that the listener presents. */
  X509Certificate certificate() throws IOException;

  /** Returns the names of the CAs from which the listener accepts certificates. */
  Set<Principal> acceptedIssuers() throws IOException;

  /** Checks whether the listener accepts the client's password or token. */
  boolean authenticates() throws IOException;

  /** Returns the users for which the broker has a password. The client must be an admin. */
  Set<String> usersWithPassword() throws IOException;

  /** Returns the ACLs that the broker applies; empty if the client may not read them. */
  Optional<List<SecurityRequests.Acl>> acls() throws IOException;

  /** An access to brokers that sends these requests itself. */
  interface Source {
    BrokerSecurity security(int broker, ListenerPlan listener, ListenerSecurity client);
  }

  static BrokerSecurity of(
      SecuredAccess access, int broker, ListenerPlan listener, ListenerSecurity client) {
    return access instanceof Source source
        ? source.security(broker, listener, client)
        : at(access.broker(broker, listener), client);
  }

  static BrokerSecurity at(Endpoint address, ListenerSecurity client) {
    SecurityRequests requests = new SecurityRequests(address, client, Duration.ofSeconds(30));
    return new BrokerSecurity() {
      @Override
      public X509Certificate certificate() throws IOException {
        return requests.certificate(address.host());
      }

      @Override
      public Set<Principal> acceptedIssuers() throws IOException {
        return AcceptedIssuers.of(address, client, requests.timeout());
      }

      @Override
      public boolean authenticates() throws IOException {
        return requests.authenticates();
      }

      @Override
      public Set<String> usersWithPassword() throws IOException {
        return ScramUsers.of(address, client, requests.timeout());
      }

      @Override
      public Optional<List<SecurityRequests.Acl>> acls() throws IOException {
        return requests.acls();
      }
    };
  }
}
