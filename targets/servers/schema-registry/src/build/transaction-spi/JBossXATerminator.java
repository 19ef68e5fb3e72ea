package org.jboss.tm;

/** A type that Quarkus names. The registry makes no instance of it. */
public interface JBossXATerminator {}
