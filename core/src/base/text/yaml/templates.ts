/**
 * Recognizes the expressions of template engines, such as Helm's `{{ x }}`, in YAML files that are not rendered yet.
 * It also decides whether a value is a blank to fill in.
 */

import { Lexical, lexicalClassesOf, lineEnd, lineStart } from './lexical';
import type { SyntaxRepair } from './repair';

/**
 * Matches the start of a template expression: Go and Helm `{{ }}`, Jinja `{{ }} {% %} {# #}`, ERB `<% %>`, shell
 * `${NAME}` and Terraform `%{ }`.
 */
const opener = /\{\{|\{%|\{#|<%|\$\{[A-Za-z_]|%\{~?\s*(?:for|if|else|end)/g;

/** Every template expression starts with one of these strings. */
const openingDelimiters = ['{{', '{%', '{#', '<%', '${', '%{', '__'];

/** Returns false if a text surely has no template. This is several times as fast as a search with a pattern. */
export function mayHaveTemplate(text: string): boolean {
  return openingDelimiters.some((sign) => text.includes(sign));
}

/**
 * Returns whether a value contains a template expression, so that it is unknown until the template is rendered. A name
 * such as `__REPLICAS__`, which a script replaces, is one too. Prometheus has real labels of that form in lower case.
 */
export function isTemplate(text: string): boolean {
  return /\{\{.*?\}\}|\{%.*?%\}|<%.*?%>|\$\{[A-Za-z_]|__[A-Z][A-Z0-9]*(?:[_-][A-Z0-9]+)*__/s.test(text);
}

/** Returns whether a value is an instruction in angle brackets, such as `<the number of cores>`, which no program replaces. */
export function isBlank(text: string): boolean {
  return text.startsWith('<') && /^<.*>$/.test(text) && !isTemplate(text);
}

/** Returns whether a text has a template's loop or condition, so that it is unknown which lines the rendered file has. */
export function hasTemplateControlFlow(text: string): boolean {
  if (!mayHaveTemplate(text)) return false;
  return /\{\{-?\s*(?:range|for|if|else|with|end|block|template)\b|\{%-?\s*\w|<%-?\s*\w|%\{~?\s*(?:for|if)\b/.test(
    text,
  );
}

/** The longest template expression, in characters. */
const maxExpressionLength = 4096;

/**
 * Returns the replacements that make a template parse as YAML. Expressions in quotes, comments and block scalars need
 * none. An expression within a line becomes a word of the same length, so that positions do not shift. A statement (`{%
 * if … %}`) or an expression alone on its line (`{{- end }}`) becomes spaces.
 */
export function findTemplates(text: string): readonly SyntaxRepair[] {
  if (!mayHaveTemplate(text)) return [];
  const classes = lexicalClassesOf(text);
  const repairs: SyntaxRepair[] = [];
  let previousEnd = 0;
  for (const match of text.matchAll(opener)) {
    const from = match.index;
    if (from < previousEnd || classes[from] !== Lexical.structure) continue;
    const to = expressionEnd(text, from);
    if (to === undefined) continue;
    const source = text.slice(from, to);
    const replacement = yieldsNoValue(text, from, to)
      ? source.replace(/[^\r\n]/g, ' ')
      : 'x'.repeat(source.length);
    repairs.push({ from, to, text: replacement });
    previousEnd = to;
  }
  return repairs;
}

/** The opening and closing delimiters of expressions. All other expressions end with one brace. */
const delimiterPairs = [
  ['{{{', '}}}'],
  ['{{', '}}'],
  ['{%', '%}'],
  ['{#', '#}'],
  ['<%', '%>'],
] as const;

function expressionEnd(text: string, from: number): number | undefined {
  const [, end = '}'] = delimiterPairs.find(([start]) => text.startsWith(start, from)) ?? [];
  const at = text.slice(from + 2, from + maxExpressionLength).indexOf(end);
  return at < 0 ? undefined : from + 2 + at + end.length;
}

/** Returns whether an expression yields no value: it is a statement or a comment, or fills whole lines. */
function yieldsNoValue(text: string, from: number, to: number): boolean {
  const source = text.slice(from, to);
  if (/^(?:\{[%#]|<%[^=]|%\{)/.test(source) || source.includes('\n')) return true;
  const before = text.slice(lineStart(text, from), from);
  const after = text.slice(to, lineEnd(text, to));
  return before.trim() === '' && after.trim() === '';
}
