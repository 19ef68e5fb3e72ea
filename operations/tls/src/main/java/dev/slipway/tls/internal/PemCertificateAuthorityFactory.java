package dev.slipway.tls.internal;

import dev.slipway.core.internal.trust.CertificateAuthority;
import java.io.IOException;
import java.io.StringReader;
import java.util.List;
import java.util.stream.Collectors;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.openssl.PEMKeyPair;
import org.bouncycastle.openssl.PEMParser;
import org.bouncycastle.util.io.pem.PemObject;

/** Creates certificate authorities with keys of their own. */
public final class PemCertificateAuthorityFactory implements CertificateAuthority.Factory {
  /** Creates a factory; called by {@link java.util.ServiceLoader}. */
  public PemCertificateAuthorityFactory() {}

  @Override
  public CertificateAuthority create(String cluster) {
    return PemCertificateAuthority.create(cluster);
  }

  @Override
  public CertificateAuthority read(String exported) {
    return PemCertificateAuthority.read(exported);
  }

  @Override
  public String toPkcs8(String key) {
    String expected = " (expected: an unencrypted key in the PEM format)";
    try (PEMParser parser =
        new PEMParser(
            new StringReader(
                key.replace("\uFEFF", "")
                    .lines()
                    .map(String::strip)
                    .collect(Collectors.joining("\n"))))) {
      for (Object read = parser.readObject(); read != null; read = parser.readObject()) {
        Object content = read instanceof PEMKeyPair pair ? pair.getPrivateKeyInfo() : read;
        if (content instanceof PrivateKeyInfo info) {
          return PemCertificateAuthority.pem(
              List.of(new PemObject("PRIVATE KEY", info.getEncoded())));
        }
      }
    } catch (IOException | IllegalStateException e) {
      throw new IllegalArgumentException("a malformed private key" + expected, e);
    }
    throw new IllegalArgumentException("no private key, or an encrypted one" + expected);
  }
}
