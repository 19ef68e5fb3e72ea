package org.jboss.tm;

/** A type that Narayana tests resources for. The registry's connections don't have it. */
public interface LastResource {}
