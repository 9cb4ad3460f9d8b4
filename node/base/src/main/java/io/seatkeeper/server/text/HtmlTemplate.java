package io.seatkeeper.server.text;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.samskivert.mustache.Escapers;
import com.samskivert.mustache.Mustache;
import com.samskivert.mustache.Template;
import java.io.IOException;
import java.io.InputStream;
import java.io.Reader;
import java.io.StringReader;
import java.io.StringWriter;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A Mustache template for HTML or XML, which escapes every {@code {{value}}}. A section is left out
 * if its value is missing, null, false or empty. Thread-safe.
 */
public final class HtmlTemplate {
  /** The library's default also replaces "=", which would obscure the links in an email. */
  private static final String[][] ENTITIES = {
    {"&", "&amp;"}, {"<", "&lt;"}, {">", "&gt;"}, {"\"", "&quot;"}, {"'", "&#39;"}
  };

  private static final Mustache.Compiler COMPILER =
      Mustache.compiler()
          .withEscaper(Escapers.simple(ENTITIES))
          .emptyStringIsFalse(true)
          .withLoader(HtmlTemplate::read);

  private final Template template;

  private HtmlTemplate(Template template) {
    this.template = template;
  }

  public static HtmlTemplate of(String source) {
    return new HtmlTemplate(COMPILER.compile(source));
  }

  /**
   * Loads a resource. Templates include each other by the same names.
   *
   * @param name such as {@code mail/email} for {@code /templates/mail/email.mustache}
   */
  public static HtmlTemplate load(String name) {
    return new HtmlTemplate(COMPILER.loadTemplate(name));
  }

  /** Drops the file's last line break, which would be a space where the template is included. */
  private static Reader read(String name) throws IOException {
    String path = "/templates/" + name + ".mustache";
    try (InputStream file =
        Objects.requireNonNull(HtmlTemplate.class.getResourceAsStream(path), path)) {
      return new StringReader(new String(file.readAllBytes(), UTF_8).stripTrailing());
    }
  }

  /** Renders the entries of a map, or the components of a record. */
  public String render(Object model) {
    return template.execute(model);
  }

  /**
   * Renders a model together with values that are computed on demand.
   *
   * @param lookup receives the names that the model lacks, and returns null for unknown ones
   */
  public String render(Object model, Function<String, @Nullable Object> lookup) {
    StringWriter html = new StringWriter();
    template.execute(model, (Mustache.CustomContext) lookup::apply, html);
    return html.toString();
  }
}
