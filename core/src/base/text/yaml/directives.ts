/** Finds directives: the comments in which a user gives instructions to Regionwise. */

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
 * Returns the directives in a file's comments. `fileBlock` covers the whole file. A `#` inside a scalar of the parsed
 * `documents` starts no comment, and is skipped.
 */
export function findDirectives(fileBlock: Block, documents: readonly YamlDocument[]): readonly Directive[] {
  const { path, text } = fileBlock;
  const directives: Directive[] = [];
  for (const { match, at } of matchesIn(text, isSql(path) ? sqlDirectivePattern : directivePattern)) {
    const [comment, , disableName, argumentText = ''] = match;
    if (scalarRangeAt(documents, at) !== undefined) continue;
    const commentEnd = at + comment.length;
    if (disableName !== undefined) {
      const value = argumentText.trim();
      const from = at + comment.indexOf('regionwise');
      directives.push({
        block: fileBlock,
        from,
        to: from + comment.slice(comment.indexOf('regionwise')).trimEnd().length,
        name: disableName,
        value,
      });
      continue;
    }
    for (const { 0: assignmentText, 1: name = '', 2: value = '', index } of argumentText.matchAll(
      assignment,
    )) {
      const from = commentEnd - argumentText.length + index;
      directives.push({
        block: fileBlock,
        from,
        to: from + assignmentText.length,
        name,
        value: value.replace(/^"|"$/g, ''),
      });
    }
  }
  return directives;
}

/** Yields the matches of a single-line pattern. For speed, only lines that contain `regionwise` are tested. */
function* matchesIn(
  text: string,
  pattern: RegExp,
): Generator<{ readonly match: RegExpExecArray; readonly at: number }> {
  let wordOffset = text.indexOf('regionwise');
  while (wordOffset >= 0) {
    const from = text.lastIndexOf('\n', wordOffset) + 1;
    const to = lineEnd(text, wordOffset);
    for (const match of text.slice(from, to).matchAll(pattern)) yield { match, at: from + match.index };
    wordOffset = text.indexOf('regionwise', to);
  }
}

/** Returns whether a path names an SQL file. */
export function isSql(path: string): boolean {
  return /\.sql$/i.test(path);
}

/** Returns the file offsets of the scalar that contains `offset`. No comment can stand inside that range. */
export function scalarRangeAt(
  documents: readonly YamlDocument[],
  offset: number,
): { readonly from: number; readonly to: number } | undefined {
  const search = (nodes: readonly (YamlNode | undefined)[]): YamlNode | undefined => {
    const node = nodes.find((one) => one && offset < absolute(one).to && offset >= absolute(one).from);
    if (node?.kind === 'map') return search(node.pairs.flatMap(({ key, value }) => [key, value]));
    return node?.kind === 'sequence' ? search(node.items) : node;
  };
  const node = search(documents.map(({ root }) => root));
  return node?.kind === 'scalar' ? absolute(node) : undefined;
}
