/** Prints that the build has begun, since Maven is silent with the option {@code -q}. */
final class BuildNotice {
  public static void main(String[] arguments) {
    System.out.println("Building Slipway. The first build takes about a minute, plus Maven's downloads.");
  }
}
