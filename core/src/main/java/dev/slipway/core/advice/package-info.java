/**
 * The operations that messages name, and their spelling. They are printed as Java for a program,
 * and as commands and flags for the command.
 */
@NullMarked
package dev.slipway.core.advice;

import org.jspecify.annotations.NullMarked;
