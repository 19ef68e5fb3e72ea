package dev.slipway.junit5;

import dev.slipway.core.problem.NotReadyException;
import dev.slipway.core.target.Deployment;
import dev.slipway.core.target.TestRun;
import dev.slipway.core.target.TestTarget;
import dev.slipway.core.target.TestTargetProvider;
import dev.slipway.embedded.EmbeddedTarget;
import dev.slipway.junit5.internal.sharing.TargetSelector;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;

/** The embedded target under another name, which records its calls. */
public final class RecordingTarget implements TestTarget {
  static final String NAME = "watched";

  /** The recorded calls in order. */
  static final List<String> EVENTS = new CopyOnWriteArrayList<>();

  static final List<Deployment> LAUNCHED = new CopyOnWriteArrayList<>();

  private final String run;
  private final boolean startsCold;

  private RecordingTarget(String run, boolean startsCold) {
    this.run = run;
    this.startsCold = startsCold;
  }

  static void reset() {
    EVENTS.clear();
    LAUNCHED.clear();
  }

  @Override
  public Deployment deploy(Request request) {
    EmbeddedTarget target =
        startsCold ? EmbeddedTarget.create().withoutWarmStart() : EmbeddedTarget.create();
    Deployment deployment =
        (request.oneProcessPerNode() ? target.oneProcessPerNode() : target).deploy(request.spec());
    EVENTS.add("launch " + request.spec().name());
    LAUNCHED.add(deployment);
    return deployment;
  }

  @Override
  public void close() {
    EVENTS.add("close " + run);
  }

  /** Provides the target by its name. */
  public static final class Provider implements TestTargetProvider {
    @Override
    public String name() {
      return NAME;
    }

    @Override
    public TestTarget open(TestRun run) {
      if (!run.id().matches("[0-9a-f]{8}") || run.setting("no.such.setting").isPresent()) {
        throw new IllegalArgumentException("run: " + run.id() + " (expected: eight digits)");
      }
      EVENTS.add("open " + run.setting(TargetSelector.SETTING).orElse("?"));
      return new RecordingTarget(
          NAME, run.setting("slipway.warm-start").equals(Optional.of("false")));
    }
  }

  /** Provides a target whose deployments all fail. */
  public static final class FailingProvider implements TestTargetProvider {
    @Override
    public String name() {
      return "failing";
    }

    @Override
    public TestTarget open(TestRun run) {
      return new TestTarget() {
        @Override
        public Deployment deploy(Request request) {
          EVENTS.add((request.reused() ? "fail reused " : "fail ") + request.spec().name());
          throw new NotReadyException("Cluster did not start", List.of());
        }

        @Override
        public void close() {}
      };
    }
  }
}
