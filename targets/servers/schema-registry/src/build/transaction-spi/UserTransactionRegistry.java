package org.jboss.tm.usertx;

/** A type that Quarkus names. The registry makes no instance of it. */
public interface UserTransactionRegistry {}
