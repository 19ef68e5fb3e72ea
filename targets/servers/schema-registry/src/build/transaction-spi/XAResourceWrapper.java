package org.jboss.tm;

import javax.transaction.xa.XAResource;

/** A resource with the names that Narayana logs. Agroal implements it. */
public interface XAResourceWrapper extends XAResource {
  String getProductName();

  String getProductVersion();

  String getJndiName();
}
