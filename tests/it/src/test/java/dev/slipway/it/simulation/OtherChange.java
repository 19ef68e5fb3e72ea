package dev.slipway.it.simulation;

import dev.slipway.kubernetes.change.Changes;
import java.util.function.Consumer;
import java.util.function.Function;

/** A change that is no deployment, and the call that announces it. */
record OtherChange(Function<Caller, Changes> diff, Consumer<Caller> run) {}
