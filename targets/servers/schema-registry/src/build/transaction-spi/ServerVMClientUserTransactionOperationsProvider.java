package org.jboss.tm.usertx.client;

/** A type that Narayana names. The registry makes no instance of it. */
public interface ServerVMClientUserTransactionOperationsProvider {}
