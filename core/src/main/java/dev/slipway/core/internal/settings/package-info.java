/**
 * Catalogs of the settings of each server version, generated from the server's jars.
 *
 * <ul>
 *   <li>A <em>setting</em> is a name in the server's configuration: {@code num.io.threads}.
 *   <li>A <em>catalog</em> holds all settings of one kind of configuration of one server version.
 *   <li>A <em>prefix</em> is a namespace for plug-ins, in which all names count as known: {@code
 *       rsm.config.*}.
 *   <li>The <em>update mode</em> defines whether a running server accepts a new value.
 * </ul>
 */
@API(
    status = API.Status.INTERNAL,
    consumers = {
      "dev.slipway.bitnami.*",
      "dev.slipway.embedded.*",
      "dev.slipway.kubernetes.*",
      "dev.slipway.strimzi.*",
      "dev.slipway.verify.*"
    })
@NullMarked
package dev.slipway.core.internal.settings;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
