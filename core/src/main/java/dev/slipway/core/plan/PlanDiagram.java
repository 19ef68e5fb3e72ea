package dev.slipway.core.plan;

import dev.slipway.core.internal.text.PrintableText;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Draws the nodes of a plan with their ports and external addresses as an SVG image. An instance is
 * for one image.
 */
final class PlanDiagram {
  private static final int MARGIN = 16;
  private static final int TOP = 72;
  private static final int LINE = 20;
  private static final int GAP = 48;

  /** The width of a character, which is known since the font is monospaced. */
  private static final int CHARACTER = 8;

  private static final String HEAD =
      """
      <style>
      svg { --page: #f6f8fa; --box: #fff; --line: #d1d9e0; --text: #1f2328; --muted: #59636e }
      @media (prefers-color-scheme: dark) { svg { --page: #151b23; --box: #0d1117; --line: #3d444d; --text: #f0f6fc; --muted: #9198a1 } }
      rect { fill: var(--box); stroke: var(--line) }
      .page { fill: var(--page) }
      text { fill: var(--muted); font: 13px monospace }
      .name { fill: var(--text); font-weight: bold }
      path { fill: none; stroke: #2f81f7 }
      </style>
      <rect class="page" width="100%" height="100%" rx="6"/>
      """;

  private final ClusterPlan plan;
  private final StringBuilder shapes = new StringBuilder();
  private int left = MARGIN;
  private int bottom = TOP;

  PlanDiagram(ClusterPlan plan) {
    this.plan = plan;
  }

  String draw() {
    String title = plan + plan.mesh().map(mesh -> ", in " + mesh.mesh().kind()).orElse("");
    drawText(MARGIN, MARGIN + LINE / 2, "name", title);
    int row =
        LINE * (2 + plan.nodes().stream().mapToInt(node -> ports(node).size()).max().orElse(0))
            + MARGIN / 2;
    if (plan.listeners().stream().anyMatch(listener -> listener.exposure().isPresent())) {
      drawColumn("external addresses", plan.brokers().stream().map(this::addresses).toList(), row);
    }
    for (WorkloadPlan workload : plan.inOrderOfEnding()) {
      drawColumn(
          workload.roles().stream()
                  .sorted()
                  .map(NodeRole::word)
                  .collect(Collectors.joining(" and "))
              + " nodes",
          workload.nodes().stream()
              .map(node -> Stream.concat(Stream.of(node.name()), ports(node).stream()).toList())
              .toList(),
          row);
    }
    plan.quorum()
        .find(QuorumPlan.Existing.class)
        .ifPresent(existing ->
            drawColumn(
                "existing ZooKeeper",
                existing.servers().stream().map(server -> List.of(server.toString())).toList(),
                row));
    int width = Math.max(left - GAP, MARGIN + CHARACTER * title.length()) + MARGIN;
    return "<svg xmlns=\"http://www.w3.org/2000/svg\" width=\"%s\" height=\"%s\" viewBox=\"0 0 %s %s\" role=\"img\">\n<title>%s</title>\n%s%s</svg>\n"
        .formatted(width, bottom, width, bottom, PrintableText.markup(title), HEAD, shapes);
  }

  private List<String> addresses(BrokerPlan broker) {
    return Stream.concat(
            Stream.of("broker " + broker.id()),
            plan.listeners().stream()
                .filter(listener -> listener.exposure().isPresent())
                .map(listener ->
                    listener.kafkaName()
                        + " "
                        + broker.listener(listener.kafkaName()).advertised()))
        .toList();
  }

  private List<String> ports(NodePlan node) {
    if (node instanceof ServerPlan server) {
      return List.of(
          "client :" + server.client().port(),
          "peer :" + server.peer().port(),
          "election :" + server.election().port());
    }
    List<String> ports = new ArrayList<>();
    if (node instanceof BrokerPlan broker) {
      plan.listeners()
          .forEach(listener ->
              ports.add(
                  listener.kafkaName()
                      + " :"
                      + broker.listener(listener.kafkaName()).bind().port()
                      + " "
                      + listener.security().protocol()));
    }
    plan.voters().stream()
        .filter(voter -> voter.id() == node.id())
        .forEach(voter -> ports.add("CONTROLLER :" + voter.door().port()));
    return Collections.unmodifiableList(ports);
  }

  /** Draws boxes below each other, and an arrow from the column before. */
  private void drawColumn(String heading, List<List<String>> boxes, int row) {
    int width =
        2 * MARGIN
            + CHARACTER
                * Stream.concat(Stream.of(heading), boxes.stream().flatMap(List::stream))
                    .mapToInt(String::length)
                    .max()
                    .orElse(0);
    drawText(left, TOP - MARGIN, "heading", heading);
    if (left > MARGIN) {
      shapes.append(
          "<path d=\"M%s %sh%sm-7 -5l7 5l-7 5\"/>\n"
              .formatted(left - GAP, TOP - LINE, GAP - CHARACTER));
    }
    int top = TOP;
    for (List<String> lines : boxes) {
      shapes.append(
          "<rect x=\"%s\" y=\"%s\" width=\"%s\" height=\"%s\" rx=\"6\"/>\n"
              .formatted(left, top, width, row - MARGIN));
      for (int line = 0; line < lines.size(); line++) {
        drawText(
            left + MARGIN, top + LINE * (line + 1), line == 0 ? "name" : "port", lines.get(line));
      }
      top += row;
    }
    bottom = Math.max(bottom, top);
    left += width + GAP;
  }

  private void drawText(int x, int y, String style, String text) {
    shapes.append(
        "<text x=\"%s\" y=\"%s\" class=\"%s\">%s</text>\n"
            .formatted(x, y, style, PrintableText.markup(text)));
  }
}
