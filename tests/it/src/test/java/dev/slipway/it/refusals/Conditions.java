package dev.slipway.it.refusals;

import com.sun.source.tree.BinaryTree;
import com.sun.source.tree.ConditionalExpressionTree;
import com.sun.source.tree.ExpressionTree;
import com.sun.source.tree.IdentifierTree;
import com.sun.source.tree.IfTree;
import com.sun.source.tree.MemberSelectTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.ParenthesizedTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.VariableTree;
import com.sun.source.util.TreePathScanner;
import com.sun.source.util.TreeScanner;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import javax.lang.model.element.Modifier;

/**
 * Finds the conditions at the boundary of a safety class. Many decisions have no message: they
 * return a boolean, or leave something out of a list.
 *
 * <p>In a safety class, these are the conditions that read a collection which a caller has passed.
 * If such a condition has only one result, no test notices a caller that passes an empty
 * collection. In other classes, they are the conditions that call a safety class. If such a
 * condition has only one result, no test notices that it is missing.
 */
final class Conditions extends TreePathScanner<Void, Void> {
  private static final Pattern COLLECTION = Pattern.compile("(Collection|List|Set|Map)<.*");

  private final Source source;
  private final Set<String> safetyClasses;
  private final boolean isSafetyClass;
  private final Set<String> variables = new HashSet<>();
  private final List<Site> found = new ArrayList<>();

  private Conditions(Source source, Set<String> safetyClasses, boolean isSafetyClass) {
    this.source = source;
    this.safetyClasses = safetyClasses;
    this.isSafetyClass = isSafetyClass;
  }

  /**
   * Returns the conditions of a file.
   *
   * @param safetyClasses the simple names of the safety classes that the file can use
   */
  static List<Site> of(Source source, Set<String> safetyClasses, boolean isSafetyClass) {
    Conditions conditions = new Conditions(source, safetyClasses, isSafetyClass);
    conditions.scan(source.unit(), null);
    return conditions.found;
  }

  @Override
  public Void visitMethod(MethodTree method, Void unused) {
    Set<String> outer = Set.copyOf(variables);
    if (isSafetyClass && !method.getModifiers().getFlags().contains(Modifier.PRIVATE)) {
      method.getParameters().stream()
          .filter(parameter -> COLLECTION.matcher(parameter.getType().toString()).matches())
          .forEach(parameter -> variables.add(parameter.getName().toString()));
    }
    super.visitMethod(method, null);
    variables.retainAll(outer);
    return null;
  }

  @Override
  public Void visitVariable(VariableTree variable, Void unused) {
    if (!isSafetyClass && safetyClasses.contains(String.valueOf(variable.getType()))) {
      variables.add(variable.getName().toString());
    }
    return super.visitVariable(variable, null);
  }

  @Override
  public Void visitIf(IfTree statement, Void unused) {
    add(statement.getCondition());
    return super.visitIf(statement, null);
  }

  @Override
  public Void visitConditionalExpression(ConditionalExpressionTree choice, Void unused) {
    add(choice.getCondition());
    return super.visitConditionalExpression(choice, null);
  }

  @Override
  public Void visitBinary(BinaryTree operation, Void unused) {
    if (isLogical(operation)) {
      add(operation.getLeftOperand());
      add(operation.getRightOperand());
    }
    return super.visitBinary(operation, null);
  }

  private static boolean isLogical(Tree tree) {
    return tree.getKind() == Tree.Kind.CONDITIONAL_AND
        || tree.getKind() == Tree.Kind.CONDITIONAL_OR;
  }

  /** Adds a condition, unless it consists of others. */
  private void add(ExpressionTree condition) {
    if (condition instanceof ParenthesizedTree inner) {
      add(inner.getExpression());
    } else if (!isLogical(condition) && crossesBoundary(condition)) {
      Source.label(getCurrentPath(), "if " + condition)
          .map(label ->
              new Site(
                  Site.Kind.CONDITION,
                  source.firstLine(condition),
                  source.lastLine(condition),
                  label))
          .ifPresent(found::add);
    }
  }

  private boolean crossesBoundary(ExpressionTree condition) {
    List<String> used = new ArrayList<>();
    new TreeScanner<Void, Void>() {
      @Override
      public Void visitIdentifier(IdentifierTree identifier, Void unused) {
        if (isSafetyClass) {
          used.add(identifier.toString());
        }
        return null;
      }

      @Override
      public Void visitMethodInvocation(MethodInvocationTree call, Void unused) {
        if (call.getMethodSelect() instanceof MemberSelectTree method) {
          used.add(method.getExpression().toString());
        }
        return super.visitMethodInvocation(call, null);
      }
    }.scan(condition, null);
    return used.stream()
        .anyMatch(
            name -> variables.contains(name) || (!isSafetyClass && safetyClasses.contains(name)));
  }
}
