package dev.slipway.core.internal.trust;

import dev.slipway.core.internal.loading.ProviderSearch;
import dev.slipway.core.problem.MissingProviderException;
import java.util.List;
import java.util.ServiceLoader;

/** Issues the certificates of a secured cluster. All texts are in the PEM format. */
public interface CertificateAuthority {
  /** Returns the certificate that clients and nodes have to trust. */
  String certificate();

  /**
   * Issues a certificate for a node or a user.
   *
   * @param name the common name, which is the user for Kafka
   * @param hosts the DNS names and IP addresses of the node; empty for clients
   * @return the private key and the certificate
   */
  String issue(String name, List<String> hosts);

  /**
   * Issues a certificate that is valid as long as the CA, for programs that read it only at their
   * start. By default, it is like that of {@link #issue}.
   */
  default String issueLongLived(String name, List<String> hosts) {
    return issue(name, hosts);
  }

  /**
   * Signs the certificate of another CA, so that clients of this one trust its certificates, too.
   * By default, the result is empty.
   */
  default String crossSign(String certificate) {
    return "";
  }

  /**
   * Returns the text for {@link Factory#read}, with the private key. By default, it has only the
   * certificate.
   */
  default String export() {
    return certificate();
  }

  /** Creates {@link CertificateAuthority} instances; found by {@link ServiceLoader}. */
  interface Factory {
    /** Creates a certificate authority with a new key. */
    CertificateAuthority create(String cluster);

    /**
     * Reads a CA from the result of {@link CertificateAuthority#export()}.
     *
     * @throws IllegalArgumentException if the text is malformed, and by default
     */
    default CertificateAuthority read(String exported) {
      throw new IllegalArgumentException(
          getClass().getName()
              + " can't read a CA\n  fix: use the factory of dev.slipway:slipway-tls");
    }

    /**
     * Converts a private key to PKCS#8, the only format that Kafka reads. By default, the text is
     * unchanged.
     *
     * @throws IllegalArgumentException if the text has no unencrypted key
     */
    default String toPkcs8(String key) {
      return key;
    }

    /**
     * Returns the factory from the class loader of Slipway, otherwise from the context class loader
     * of this thread.
     *
     * @throws MissingProviderException if there is none
     */
    static Factory load() {
      return ProviderSearch.of(Factory.class).first("secured(...)", "dev.slipway:slipway-tls");
    }
  }
}
