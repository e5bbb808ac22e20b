/**
 * Checks edits before they are made to a user's file. The check merges equal edits, applies them to a copy of the
 * text, and refuses them if they would damage the file.
 */

import { groupBy } from '../../collections/maps';
import { message, tr } from '../../messages/message';
import type { Result } from '../../result';
import { parseFile } from '../parse';
import { writtenPath } from '../rendered-path';
import { parseToml } from '../toml/toml';
import type { Edit, ParsedFile, YamlNode } from '../tree/node';
import { composeEdits } from './compose-edits';
import { isJson, withJsonQuotes } from './keep-json';
import { ownValueEdits } from './own-value';
import { sideEffectOf } from './side-effects';
import { haveOverlap, spliced, splicesOf } from './splice';

const messages = {
  syntax: tr('This edit would add a syntax error to {path}, so it was not made. Edit the file by hand.'),
  changesAnchoredValue: tr(
    'This edit would also change {key} in {path}, which comes from a YAML anchor. Give it a value of its own first.',
  ),
  splitsAnchor: tr(
    'This edit needs different values where {path} shares one through a YAML anchor. Give each node its own lines first.',
  ),
  tooManyAliases: tr(
    'The aliases of {path} expand too far to check this edit, so it was not made. Edit the file by hand.',
  ),
  changesOtherValue: tr(
    'This edit would also change {key} in {path}, so it was not made. Edit the file by hand.',
  ),
};

/** The checked edits of one file. */
export interface FileChange {
  readonly path: string;
  /** The text before the edits. It is empty for a file that does not exist yet. */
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
  for (const [path, fileEdits] of groupBy(edits, ({ at }) => at.block.path)) {
    const file = files.find((one) => one.path === path) ?? parseFile(path, '');
    const firstResult = checkFile(file, fileEdits);
    // The edits may have been refused for changing a value that is shared through a YAML anchor. Retry with edits that
    // override the value locally instead.
    const overridingEdits = firstResult.ok ? undefined : ownValueEdits(file, fileEdits);
    const checked = overridingEdits === undefined ? firstResult : checkFile(file, overridingEdits);
    if (!checked.ok) return checked;
    changes.push(checked.result);
  }
  return { ok: true, result: changes };
}

/** Returns the text of one file after its edits, which `checkEdits` may refuse. */
export function checkedText(file: ParsedFile, edits: readonly Edit[]): Result<string> {
  const checked = checkEdits(edits, [file]);
  return checked.ok ? { ok: true, result: checked.result[0]?.after ?? file.text } : checked;
}

function checkFile(file: ParsedFile, requestedEdits: readonly Edit[]): Result<FileChange> {
  const { path, text } = file;
  const fileName = writtenPath(path).slice(path.lastIndexOf('/') + 1);
  const syntaxRefusal = { ok: false, problem: message(messages.syntax, { path: fileName }) } as const;
  if (haveOverlap(splicesOf(requestedEdits))) {
    const areAliasesToBlame = !haveOverlap(splicesOf(requestedEdits.filter(({ at }) => !at.block.via)));
    return areAliasesToBlame
      ? { ok: false, problem: message(messages.splitsAnchor, { path: fileName }) }
      : syntaxRefusal;
  }
  if (file.problems.some(({ code }) => code === 'yaml/alias-expansion'))
    return { ok: false, problem: message(messages.tooManyAliases, { path: fileName }) };
  const wasJson = isJson(text);
  // A splice is an edit with offsets in the whole file.
  const splices = splicesOf(wasJson ? withJsonQuotes(path, text, requestedEdits) : requestedEdits);
  const after = parseFile(path, spliced(text, splices));
  if ((wasJson && !isJson(after.text)) || addsSyntaxError(file, after)) return syntaxRefusal;
  // The parser only guesses the values around a syntax error, so an edit that repairs the error is allowed to change
  // them.
  const isRepair = after.problems.length < file.problems.length;
  // An edit of nothing but spaces and the signs after keys is meant to change the structure.
  const isShift = splices.every(({ from, to, newText }) => /^[ :=]+$/.test(text.slice(from, to) + newText));
  const sideEffect = isRepair || isShift ? undefined : sideEffectOf(file, after, splices);
  if (sideEffect !== undefined) {
    // A block has `via` if it was reached through a YAML alias.
    const involvesAnchor = sideEffect.isShared || requestedEdits.some(({ at }) => at.block.via);
    const problem = message(involvesAnchor ? messages.changesAnchoredValue : messages.changesOtherValue, {
      key: sideEffect.key,
      path: fileName,
    });
    return { ok: false, problem };
  }
  const block = { path, text, start: 0 };
  const edits = splices.map(({ from, to, newText }) => ({ at: { block, from, to }, newText }));
  return { ok: true, result: { path, before: text, after: after.text, edits } };
}

/**
 * Returns whether `after` has more invalid TOML or a new YAML problem. A new YAML problem is tolerated if the total
 * number of problems falls.
 */
function addsSyntaxError(before: ParsedFile, after: ParsedFile): boolean {
  const problemsBefore = groupBy(before.problems, ({ code }) => code);
  const isRepair = after.problems.length < before.problems.length;
  const hasNewProblem = [...groupBy(after.problems, ({ code }) => code)].some(
    ([code, problemsAfter]) => problemsAfter.length > (problemsBefore.get(code)?.length ?? 0),
  );
  const invalidTomlAfter = countInvalidToml(after);
  return (
    (hasNewProblem && !isRepair) || (invalidTomlAfter > 0 && invalidTomlAfter > countInvalidToml(before))
  );
}

/** Counts the `config` strings that are not valid TOML. TiDB Operator takes a component's settings as such a string. */
function countInvalidToml({ documents }: ParsedFile): number {
  const count = (node: YamlNode | undefined): number => {
    if (node?.kind !== 'map') return 0;
    return node.pairs.reduce((sum, { key, value }) => {
      const isToml = key.text === 'config' && value?.kind === 'scalar';
      return sum + (isToml ? Math.sign(parseToml(value).problems.length) : count(value));
    }, 0);
  };
  return documents.reduce((sum, { root }) => sum + count(root), 0);
}

/**
 * Returns the difference between two texts as one edit of whole lines. The equal lines at the start and the end are
 * not replaced, so an editor's cursor in them does not move.
 */
export function changeBetween(
  path: string,
  before: string,
  after: string,
): FileChange & { readonly edits: readonly [Edit] } {
  const [oldLines, newLines] = [before.split(/(?<=\n)/), after.split(/(?<=\n)/)];
  const countEqualLeadingLines = (one: readonly string[], other: readonly string[]) => {
    const firstDifference = one.findIndex((line, index) => line !== other[index]);
    return firstDifference < 0 ? one.length : firstDifference;
  };
  const equalLinesAtStart = countEqualLeadingLines(oldLines, newLines);
  const equalLinesAtEnd = countEqualLeadingLines(
    oldLines.slice(equalLinesAtStart).reverse(),
    newLines.slice(equalLinesAtStart).reverse(),
  );
  const offsetOfLine = (line: number) => oldLines.slice(0, line).join('').length;
  const at = {
    block: { path, text: before, start: 0 },
    from: offsetOfLine(equalLinesAtStart),
    to: offsetOfLine(oldLines.length - equalLinesAtEnd),
  };
  return {
    path,
    before,
    after,
    edits: [{ at, newText: newLines.slice(equalLinesAtStart, newLines.length - equalLinesAtEnd).join('') }],
  };
}

/** Combines changes that were made one after the other into one change for each file. */
export function composeChanges(changes: readonly FileChange[]): FileChange[] {
  return [...groupBy(changes, ({ path }) => path)].map(([path, fileChanges]) => {
    const { before } = fileChanges[0];
    const edits = composeEdits(
      path,
      before,
      fileChanges.map((change) => change.edits),
    );
    return { path, before, after: fileChanges.at(-1)?.after ?? before, edits };
  });
}
