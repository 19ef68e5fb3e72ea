/**
 * Loading of classes and providers where several class loaders contain Slipway, or the context
 * class loader of a thread has another copy of it or none. This happens in plug-ins, application
 * servers and test frameworks.
 */
@NullMarked
package dev.slipway.core.internal.loading;

import org.jspecify.annotations.NullMarked;
