package com.example.orders;

import dev.slipway.junit5.SlipwayCluster;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Requests a cluster of the same size as in production. All test classes with this annotation share
 * one.
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@SlipwayCluster(name = "orders", zookeeper = 3, brokers = 3)
@interface OrdersCluster {}
