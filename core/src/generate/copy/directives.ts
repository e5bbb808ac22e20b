/** Edits the comments of the form `# regionwise: NAME=VALUE`. */

import { lineBreakOf } from '../../base/text/edit/edit';
import type { Edit, ParsedFile } from '../../base/text/tree/node';
import { absolute } from '../../base/text/tree/place';
import type { Instance } from '../../input/cluster/cluster';

/** Returns the edit that gives a directive a value, or removes it. A new one goes to the top of a YAML file. */
export function directiveEdit(file: ParsedFile, name: string, value: string | undefined): Edit {
  const assignment = value === undefined ? '' : `${name}=${/\s/.test(value) ? `"${value}"` : value}`;
  const at = file.directives.find((directive) => directive.name === name);
  if (at === undefined) return firstLineEdit(file, assignment);
  const lineStart = file.text.lastIndexOf('\n', at.from) + 1;
  const lineRest = /^[ \t]*(?:\r?\n|$)/.exec(file.text.slice(at.to))?.[0];
  const isFirst = /^\s*#\s*regionwise:\s*$/.test(file.text.slice(lineStart, at.from));
  return value === undefined && isFirst && lineRest !== undefined
    ? { at: { block: at.block, from: lineStart, to: at.to + lineRest.length }, newText: '' }
    : { at, newText: assignment };
}

/** Returns the edit that records a node's state. A node that has no line to itself is named, as a Pod is. */
export function stateEdit(file: ParsedFile, { id, host, head }: Instance, state: string): Edit {
  const { from, to } = absolute(head);
  const isBlockKey = /^[\s-]*host:\s*$/.test(file.text.slice(file.text.lastIndexOf('\n', from) + 1, from));
  const lineRest = /^[ \t]*(?:#.*)?$/my.exec(file.text.slice(to))?.[0];
  return host !== undefined && isBlockKey && lineRest !== undefined
    ? insertion(file, to + lineRest.length, ` # regionwise: state=${state}`)
    : firstLineEdit(file, `pod=${id} state=${state}`);
}

function firstLineEdit(file: ParsedFile, assignments: string): Edit {
  const line = assignments && `# regionwise: ${assignments}${lineBreakOf(file.text)}`;
  return insertion(file, Number(file.text.startsWith('\uFEFF')), line);
}

function insertion({ path, text }: ParsedFile, offset: number, newText: string): Edit {
  return { at: { block: { path, text, start: 0 }, from: offset, to: offset }, newText };
}
