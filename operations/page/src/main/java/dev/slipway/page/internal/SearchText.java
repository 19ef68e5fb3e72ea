package dev.slipway.page.internal;

/**
 * A text to search for. Case, the kind and amount of white space, and white space beside JSON's
 * punctuation are ignored. So it is found in a record as stored, on one line, and indented.
 */
final class SearchText {
  private final String wanted;

  SearchText(String wanted) {
    this.wanted = normalized(wanted);
  }

  boolean isEmpty() {
    return wanted.isEmpty();
  }

  boolean isIn(String text) {
    return normalized(text).contains(wanted);
  }

  private static String normalized(String text) {
    StringBuilder result = new StringBuilder(text.length());
    boolean afterSpace = false;
    boolean afterWord = false;
    for (int i = 0; i < text.length(); ) {
      int one = text.codePointAt(i);
      i += Character.charCount(one);
      // Browsers may copy a no-break space as a space.
      if (Character.isWhitespace(one) || one == '\u00a0') {
        afterSpace = true;
      } else {
        boolean isWord = "{}[],:".indexOf(one) < 0;
        if (afterSpace && afterWord && isWord) {
          result.append(' ');
        }
        result.appendCodePoint(Character.toLowerCase(Character.toUpperCase(one)));
        afterSpace = false;
        afterWord = isWord;
      }
    }
    return result.toString();
  }
}
