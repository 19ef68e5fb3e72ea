package dev.slipway.it.refusals;

import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.Tree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.SourcePositions;
import com.sun.source.util.TreePath;
import com.sun.source.util.Trees;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileManager;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.ToolProvider;

/** The syntax tree of a source file. */
record Source(CompilationUnitTree unit, SourcePositions positions) {
  private static final int MAX_TEXT = 60;
  private static final JavaCompiler COMPILER = ToolProvider.getSystemJavaCompiler();

  /** Shared, since each one opens all jars of the class path. */
  private static final JavaFileManager FILES = COMPILER.getStandardFileManager(null, null, null);

  static Source parse(String text) throws IOException {
    JavaFileObject file =
        new SimpleJavaFileObject(URI.create("string:///Source.java"), JavaFileObject.Kind.SOURCE) {
          @Override
          public CharSequence getCharContent(boolean ignoreEncodingErrors) {
            return text;
          }
        };
    JavacTask task =
        (JavacTask) COMPILER.getTask(null, FILES, null, List.of("-proc:none"), null, List.of(file));
    return new Source(task.parse().iterator().next(), Trees.instance(task).getSourcePositions());
  }

  int firstLine(Tree tree) {
    return (int) unit.getLineMap().getLineNumber(positions.getStartPosition(unit, tree));
  }

  /** Returns the text of a site; empty in a constant, or in the text of a value. */
  static Optional<String> label(TreePath place, String text) {
    for (Tree outer : place) {
      if (outer instanceof MethodTree method && !method.getName().contentEquals("toString")) {
        String words = text.strip().replaceAll("\\s+", " ");
        return Optional.of(
            method.getName()
                + ": "
                + words.substring(0, Math.min(MAX_TEXT, words.length())).strip());
      }
    }
    return Optional.empty();
  }
}
