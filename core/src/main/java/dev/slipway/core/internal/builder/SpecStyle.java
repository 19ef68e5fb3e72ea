package dev.slipway.core.internal.builder;

import com.fasterxml.jackson.databind.annotation.JsonSerialize;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.immutables.value.Value;

/**
 * The settings with which Immutables generates the values of the model. Generated classes are
 * immutable and package-private. Their builders are strict, and implement the builder interface
 * that each value declares.
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.CLASS)
@JsonSerialize
@Value.Style(
    visibility = Value.Style.ImplementationVisibility.PACKAGE,
    builderVisibility = Value.Style.BuilderVisibility.PACKAGE,
    overshadowImplementation = true,
    strictBuilder = true,
    throwForInvalidImmutableState = BuilderStateException.class,
    jdkOnly = true,
    defaults = @Value.Immutable(copy = false),
    depluralize = true,
    depluralizeDictionary = "patch:patches",
    add = "*",
    addAll = "*",
    put = "*",
    putAll = "*")
public @interface SpecStyle {}
