package org.jboss.tm.usertx;

/** A type that Narayana names. The registry makes no instance of it. */
public interface UserTransactionOperationsProvider {}
