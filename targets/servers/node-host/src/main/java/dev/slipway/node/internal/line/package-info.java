/** The protocol between JVMs: lines with fields, requests, responses and events. */
@NullMarked
package dev.slipway.node.internal.line;

import org.jspecify.annotations.NullMarked;
