package dev.slipway.core.json;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.snakeyaml.engine.v2.api.DumpSettings;
import org.snakeyaml.engine.v2.api.lowlevel.Present;
import org.snakeyaml.engine.v2.api.lowlevel.Serialize;
import org.snakeyaml.engine.v2.common.FlowStyle;
import org.snakeyaml.engine.v2.common.ScalarStyle;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.NodeTuple;
import org.snakeyaml.engine.v2.nodes.ScalarNode;
import org.snakeyaml.engine.v2.nodes.SequenceNode;
import org.snakeyaml.engine.v2.nodes.Tag;

/** Writes a tree as YAML in block style, which readers of YAML 1.1 and 1.2 read alike. */
final class YamlText {
  private static final DumpSettings SETTINGS =
      DumpSettings.builder()
          .setIndicatorIndent(2)
          .setIndentWithIndicator(true)
          .setSplitLines(false)
          .build();

  /** The texts that a version of YAML reads as a number, a date, a boolean, null or a merge. */
  private static final Pattern OTHER_TYPE =
      Pattern.compile(
          "(?is)[-+]?(0[xob][\\da-f_]++|[\\d_:]*+\\.?[\\d_]*+(e[-+]?\\d++)?|\\.inf|\\.nan)"
              + "|\\d{4}-\\d\\d?-\\d\\d?([t ].*)?|y|n|yes|no|on|off|true|false|null|~|<<|=");

  /** The characters that are escaped, since people can't see them. */
  private static final Pattern INVISIBLE = Pattern.compile("[\\p{C}\\p{Z}&&[^ \\n]]");

  private YamlText() {}

  static String of(JsonNode tree) {
    return new Present(SETTINGS)
        .emitToString(new Serialize(SETTINGS).serializeOne(node(tree)).iterator());
  }

  private static Node node(JsonNode value) {
    if (value.isObject()) {
      List<NodeTuple> properties = new ArrayList<>();
      for (Map.Entry<String, JsonNode> property : value.properties()) {
        properties.add(new NodeTuple(text(property.getKey()), node(property.getValue())));
      }
      return new MappingNode(Tag.MAP, properties, FlowStyle.BLOCK);
    }
    if (value.isArray()) {
      List<Node> elements = new ArrayList<>();
      value.forEach(element -> elements.add(node(element)));
      return new SequenceNode(Tag.SEQ, elements, FlowStyle.BLOCK);
    }
    if (value.isTextual()) {
      return text(value.textValue());
    }
    Tag tag = SETTINGS.getSchema().getScalarResolver().resolve(value.asText(), true);
    return new ScalarNode(tag, value.asText(), ScalarStyle.PLAIN);
  }

  /** Returns a text in its preferred style. The emitter adds quotes if the syntax needs them. */
  private static Node text(String text) {
    ScalarStyle style =
        OTHER_TYPE.matcher(text).matches() || INVISIBLE.matcher(text).find()
            ? ScalarStyle.DOUBLE_QUOTED
            : text.contains("\n") ? ScalarStyle.LITERAL : ScalarStyle.PLAIN;
    return new ScalarNode(Tag.STR, text, style);
  }
}
