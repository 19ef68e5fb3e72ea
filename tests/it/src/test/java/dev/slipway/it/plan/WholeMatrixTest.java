package dev.slipway.it.plan;

import dev.slipway.testing.Repeat;
import org.junit.jupiter.api.Tag;

/** Runs the tests with every combination, which needs the group {@code repeat}. */
@Repeat
@Tag("thorough")
class WholeMatrixTest extends MatrixTest {}
