package org.jboss.tm;

/** A type that Agroal and Quarkus name. The registry makes no instance of it. */
public interface XAResourceRecoveryRegistry {}
