package dev.slipway.embedded.internal.port;

import java.util.concurrent.CountDownLatch;

/** Reserves a number of free ports and holds them until it is killed. */
final class PortProgram {

  private PortProgram() {}

  @SuppressWarnings("MustBeClosedChecker")
  public static void main(String[] args) throws Exception {
    PortReservations ports = PortReservations.open();
    StringBuilder reserved = new StringBuilder();
    for (int i = 0; i < Integer.parseInt(args[0]); i++) {
      reserved.append(ports.any()).append(' ');
    }
    System.out.println(reserved.toString().strip());
    new CountDownLatch(1).await();
  }
}
