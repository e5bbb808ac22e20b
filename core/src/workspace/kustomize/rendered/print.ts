/** Prints the objects that a layer renders as YAML, so that all readers and edits can treat them like a manifest. */

import { doubleQuoted } from '../../../base/text/edit/render';
import type { MapNode, ScalarNode, YamlNode } from '../../../base/text/tree/node';
import { entries, resolve } from '../../../base/text/tree/walk';

/**
 * Returns one document in block style for each object, without comments, aliases and merge keys. Each scalar keeps its
 * text, and the type that Kubernetes gives it.
 */
export function printObjects(roots: readonly MapNode[]): string {
  return roots.map((root) => `${printNode(root, '')}\n`).join('---\n');
}

/** Returns a node whose keys or dashes stand at `indent`. The first line is not indented, and the last has no break. */
export function printNode(source: YamlNode | undefined, indent: string): string {
  const node = resolve(source);
  if (node === undefined) return '';
  if (node.kind === 'scalar') return printScalar(node, indent);
  const lines =
    node.kind === 'map'
      ? entries(node).map(({ key, value }) => printPair(key, value, indent))
      : node.items.map((item) => joined('-', printNode(item, `${indent}  `)));
  if (lines.length === 0) return node.kind === 'map' ? '{}' : '[]';
  return lines.join(`\n${indent}`);
}

/** Returns `key: value` for a key that stands at `indent`, like `printNode`. */
export function printPair(key: ScalarNode, value: YamlNode | undefined, indent: string): string {
  const inner = `${indent}  `;
  const head = `${printInLine(key) || 'null'}:`;
  const text = printNode(value, inner);
  return resolve(value)?.kind === 'scalar' || ['', '{}', '[]'].includes(text)
    ? joined(head, text)
    : `${head}\n${inner}${text}`;
}

const joined = (head: string, rest: string) => (head === '' || rest === '' ? head + rest : `${head} ${rest}`);

/** Matches a character that only double quotes can express. */
const needsEscape = /[^\t\n -~\u00a0-\u2027\u202a-\ufefe\uff00-\ufffc]/;

/** Matches a text that would be read differently without quotes. */
const needsQuotes = /^[\s,[\]{}#&*!|>'"%@`]|^[-?](?:\s|$)|:(?:\s|$)|\s#|\s$/;

function printScalar(node: ScalarNode, indent: string): string {
  const { text, style } = node;
  // The parser looks for no placeholders in a block, so a string that has one keeps its quotes.
  const wantsBlock = style === 'literal' || style === 'folded' || (text.includes('\n') && !node.template);
  // Parsers disagree about lines of blanks at either end of a block.
  const fitsBlock = text.trim() !== '' && !needsEscape.test(text) && !/^\n*[ \t]+\n|\n[ \t]+\n*$/.test(text);
  if (!wantsBlock || !fitsBlock) return printInLine(node);
  const ending = text.endsWith('\n\n') ? '+' : text.endsWith('\n') ? '' : '-';
  const lines = text.replace(/\n$/, '').split('\n');
  const body = lines.map((line) => (line === '' ? '\n' : `\n${indent}${line}`)).join('');
  return joined(printTag(node), `|${/^\n*[ \t]/.test(text) ? '2' : ''}${ending}${body}`);
}

/** Returns a scalar on one line, in its own style if that can express its text. */
export function printInLine(node: ScalarNode): string {
  const { text, style } = node;
  const isSimple = !text.includes('\n') && !needsEscape.test(text);
  const tag = printTag(node);
  if (isSimple && style === 'plain' && (node.template || !needsQuotes.test(text))) return joined(tag, text);
  return joined(tag, isSimple && style === 'single' ? `'${text.replaceAll("'", "''")}'` : doubleQuoted(text));
}

function printTag({ tag }: ScalarNode): string {
  if (tag === undefined) return '';
  const short = tag.replace(/^tag:yaml\.org,2002:/, '!!');
  return short.startsWith('!') ? short : `!<${short}>`;
}
