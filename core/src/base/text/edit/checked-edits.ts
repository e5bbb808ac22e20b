/** Checks every edit of a user's file. It merges equal edits, applies them to a copy, and refuses harmful edits. */

import { groupBy } from '../../collections/maps';
import { message, tr } from '../../messages/message';
import type { Result } from '../../result';
import { parseFile } from '../parse';
import { parseToml } from '../toml/toml';
import type { Edit, ParsedFile, YamlNode } from '../tree/node';
import { composeEdits } from './compose-edits';
import { inJson, isJson } from './keep-json';
import { ownValueEdits } from './own-value';
import { sideEffectOf } from './side-effects';
import { haveOverlap, spliced, splicesOf } from './splice';

const messages = {
  syntax: tr('This edit would add a syntax error to {path}, so it was not made. Edit the file by hand.'),
  shared: tr(
    'This edit would also change {key} in {path}, which comes from a YAML anchor. Give it a value of its own first.',
  ),
  huge: tr(
    'The aliases of {path} expand too far to check this edit, so it was not made. Edit the file by hand.',
  ),
  other: tr('This edit would also change {key} in {path}, so it was not made. Edit the file by hand.'),
};

/** The checked edits of one file. */
export interface FileChange {
  readonly path: string;
  /** Empty for a file that does not exist yet. */
  readonly before: string;
  readonly after: string;
  /** The edits that lead from `before` to `after`, in the order of the text. They do not overlap. */
  readonly edits: readonly Edit[];
}

/**
 * Returns the change to each file that the edits touch. A file that is not among `files` is created. Refuses edits
 * that overlap, add a syntax error, or change a value that they do not target. A file that holds JSON stays JSON.
 */
export function checkEdits(edits: readonly Edit[], files: readonly ParsedFile[]): Result<FileChange[]> {
  const changes: FileChange[] = [];
  for (const [path, own] of groupBy(edits, ({ at }) => at.block.path)) {
    const file = files.find((one) => one.path === path) ?? parseFile(path, '');
    const asWritten = checkFile(file, own);
    const retried = asWritten.ok ? undefined : ownValueEdits(file, own);
    const checked = retried === undefined ? asWritten : checkFile(file, retried);
    if (!checked.ok) return checked;
    changes.push(checked.result);
  }
  return { ok: true, result: changes };
}

function checkFile(file: ParsedFile, given: readonly Edit[]): Result<FileChange> {
  const { path, text } = file;
  const name = path.slice(path.lastIndexOf('/') + 1);
  const broken = { ok: false, problem: message(messages.syntax, { path: name }) } as const;
  if (haveOverlap(splicesOf(given))) return broken;
  if (file.problems.some(({ code }) => code === 'yaml/alias-expansion'))
    return { ok: false, problem: message(messages.huge, { path: name }) };
  const wasJson = isJson(text);
  const splices = splicesOf(wasJson ? inJson(path, text, given) : given);
  const after = parseFile(path, spliced(text, splices));
  if ((wasJson && !isJson(after.text)) || addsSyntaxError(file, after)) return broken;
  // The values around a syntax error are only a guess, so an edit that removes the error may change them.
  const isRepair = after.problems.length < file.problems.length;
  const effect = isRepair ? undefined : sideEffectOf(file, after, splices);
  if (effect !== undefined) {
    const problem = message(
      effect.isShared || given.some(({ at }) => at.block.via) ? messages.shared : messages.other,
      {
        key: effect.key,
        path: name,
      },
    );
    return { ok: false, problem };
  }
  const block = { path, text, start: 0 };
  const edits = splices.map(({ from, to, newText }) => ({ at: { block, from, to }, newText }));
  return { ok: true, result: { path, before: text, after: after.text, edits } };
}

function addsSyntaxError(before: ParsedFile, after: ParsedFile): boolean {
  const known = groupBy(before.problems, ({ code }) => code);
  const isRepair = after.problems.length < before.problems.length;
  const isNew = [...groupBy(after.problems, ({ code }) => code)].some(
    ([code, all]) => all.length > (known.get(code)?.length ?? 0),
  );
  const brokenAfter = brokenToml(after);
  return (isNew && !isRepair) || (brokenAfter > 0 && brokenAfter > brokenToml(before));
}

/** Counts the `config` strings that are not valid TOML. TiDB Operator takes a component's settings in that form. */
function brokenToml({ documents }: ParsedFile): number {
  const count = (node: YamlNode | undefined): number => {
    if (node?.kind !== 'map') return 0;
    return node.pairs.reduce((sum, { key, value }) => {
      const isToml = key.text === 'config' && value?.kind === 'scalar';
      return sum + (isToml ? Math.sign(parseToml(value).problems.length) : count(value));
    }, 0);
  };
  return documents.reduce((sum, { root }) => sum + count(root), 0);
}

/** Returns the difference between two texts as one edit of whole lines, so an editor keeps its cursor on other lines. */
export function changeBetween(
  path: string,
  before: string,
  after: string,
): FileChange & { readonly edits: readonly [Edit] } {
  const [old, now] = [before.split(/(?<=\n)/), after.split(/(?<=\n)/)];
  const common = (one: readonly string[], other: readonly string[]) => {
    const first = one.findIndex((line, at) => line !== other[at]);
    return first < 0 ? one.length : first;
  };
  const head = common(old, now);
  const tail = common(old.slice(head).reverse(), now.slice(head).reverse());
  const offset = (line: number) => old.slice(0, line).join('').length;
  const at = { block: { path, text: before, start: 0 }, from: offset(head), to: offset(old.length - tail) };
  return { path, before, after, edits: [{ at, newText: now.slice(head, now.length - tail).join('') }] };
}

/** Returns one change for each file, from changes that were made one after the other. */
export function composeChanges(changes: readonly FileChange[]): FileChange[] {
  return [...groupBy(changes, ({ path }) => path)].map(([path, own]) => {
    const { before } = own[0];
    const edits = composeEdits(
      path,
      before,
      own.map((change) => change.edits),
    );
    return { path, before, after: own.at(-1)?.after ?? before, edits };
  });
}
