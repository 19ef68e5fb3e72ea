/** Changes topics, replicas, settings, features and quorum members with Kafka's admin client. */
@API(status = API.Status.INTERNAL, consumers = "dev.slipway.node.*")
@NullMarked
package dev.slipway.verify.internal.admin;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
