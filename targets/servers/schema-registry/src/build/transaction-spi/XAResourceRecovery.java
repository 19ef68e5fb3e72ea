package org.jboss.tm;

/** A type that Agroal names. The registry makes no instance of it. */
public interface XAResourceRecovery {}
