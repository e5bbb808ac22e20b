import type { Block, Directive, YamlDocument, YamlNode } from '../tree/node';
import { absolute } from '../tree/place';
import { lineEnd } from './lexical';

/** Matches `# regionwise: name=value …`, and `# regionwise-disable-…` followed by codes. */
const directivePattern = /(?<=^|[ \t])#[ \t]*(regionwise:|regionwise-(disable-[a-z-]+))[ \t]*([^\r\n]*)/gm;

/** Matches a directive in SQL, in which a comment may also begin with two dashes. */
const sqlDirectivePattern =
  /(?<=^|[ \t])(?:#|--[ \t])[ \t]*(regionwise:|regionwise-(disable-[a-z-]+))[ \t]*([^\r\n]*)/gm;

const assignment = /([a-z][\w-]*)=("[^"]*"|\S+)/g;

/**
 * Returns the directives in a file's comments. `whole` is the block of the whole file. `documents` is used to skip
 * text inside scalars, which is not a comment.
 */
export function findDirectives(whole: Block, documents: readonly YamlDocument[]): readonly Directive[] {
  const { path, text } = whole;
  const found: Directive[] = [];
  for (const { match, at } of matchesIn(text, isSql(path) ? sqlDirectivePattern : directivePattern)) {
    const [all, , disable, rest = ''] = match;
    if (documents.some(({ root }) => root !== undefined && insideScalar(root, at))) continue;
    const behind = at + all.length;
    if (disable !== undefined) {
      const value = rest.trim();
      const from = at + all.indexOf('regionwise');
      found.push({
        block: whole,
        from,
        to: from + all.slice(all.indexOf('regionwise')).trimEnd().length,
        name: disable,
        value,
      });
      continue;
    }
    for (const { 0: part, 1: name = '', 2: value = '', index } of rest.matchAll(assignment)) {
      const from = behind - rest.length + index;
      found.push({ block: whole, from, to: from + part.length, name, value: value.replace(/^"|"$/g, '') });
    }
  }
  return found;
}

/** Yields the matches of a single-line pattern. For speed, only lines that contain `regionwise` are tested. */
function* matchesIn(
  text: string,
  pattern: RegExp,
): Generator<{ readonly match: RegExpExecArray; readonly at: number }> {
  let word = text.indexOf('regionwise');
  while (word >= 0) {
    const from = text.lastIndexOf('\n', word) + 1;
    const to = lineEnd(text, word);
    for (const match of text.slice(from, to).matchAll(pattern)) yield { match, at: from + match.index };
    word = text.indexOf('regionwise', to);
  }
}

/** Returns whether a path names an SQL file. `parseFile` does not parse SQL. */
export function isSql(path: string): boolean {
  return /\.sql$/i.test(path);
}

function insideScalar(node: YamlNode, offset: number): boolean {
  const { from, to } = absolute(node);
  if (offset < from || offset >= to) return false;
  switch (node.kind) {
    case 'scalar':
      return true;
    case 'alias':
      return false;
    case 'sequence':
      return node.items.some((item) => insideScalar(item, offset));
    case 'map':
      return node.pairs.some(
        ({ key, value }) => insideScalar(key, offset) || (value !== undefined && insideScalar(value, offset)),
      );
  }
}
