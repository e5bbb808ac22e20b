import { groupBy } from '../base/collections/maps';
import type { Edit } from '../base/findings/finding';
import { safeFixes } from '../base/findings/safe-fixes';
import { render } from '../base/messages/message';
import { composeEdits } from '../base/text/edit/compose-edits';
import { applyEdits } from '../base/text/edit/edit';
import type { FixedResult } from '../model/results/results';
import type { InputFile } from '../workspace/files';
import { type AnalysisOptions, analyse } from './analyse';
import { rangeOf } from './check';

/** What `check --fix` makes of a set of files. */
export interface FixedFiles {
  /** All files of the set in their order, the changed ones with their new text. */
  readonly files: readonly InputFile[];
  /** What was fixed, in the order in which it was, at its place just before. */
  readonly fixed: readonly FixedResult[];
  /** Of every changed file, the edits to its old text. */
  readonly edits: ReadonlyMap<string, readonly Edit[]>;
}

/** A fix may bring what another one can then mend; two that undo each other must not go on for ever. */
const roundsMax = 10;

/**
 * Applies the safe fixes of all files, as "fix all" in the editor does, until none is left: what is fixed once is not
 * changed by a second time.
 */
export function fixAll(files: readonly InputFile[], options: AnalysisOptions): FixedFiles {
  const fixed: FixedResult[] = [];
  const rounds = new Map<string, (readonly Edit[])[]>();
  let current = files;
  for (let round = 0; round < roundsMax; round++) {
    const next = fixOnce(current, options);
    if (next.fixed.length === 0) break;
    fixed.push(...next.fixed);
    for (const [path, made] of next.edits) rounds.set(path, [...(rounds.get(path) ?? []), made]);
    current = next.files;
  }
  const edits = files.flatMap(({ path, text }) => {
    const own = rounds.get(path);
    return own === undefined ? [] : [[path, composeEdits(path, text, own)] as const];
  });
  return { files: current, fixed, edits: new Map(edits) };
}

function fixOnce(files: readonly InputFile[], options: AnalysisOptions): FixedFiles {
  const analysis = analyse(files, options);
  const safe = safeFixes([...analysis.byFile.values()].flat());
  const mending = safe.filter(({ fix }) => fix.edits.every(({ at }) => at.from < at.to));
  // What stands there is mended before anything is added: a misspelt key may be the one that is missing.
  const chosen = mending.length > 0 ? mending : safe;
  const edits = groupBy(
    chosen.flatMap(({ fix }) => fix.edits),
    (edit) => edit.at.block.path,
  );
  return {
    files: files.map((file) => {
      const own = edits.get(file.path);
      return own === undefined ? file : { ...file, text: applyEdits(file.text, own) };
    }),
    fixed: chosen.map(({ finding, fix }) => ({
      path: finding.at.block.path,
      code: finding.code,
      title: render(fix.title, options.language),
      range: rangeOf(finding.at, analysis),
    })),
    edits,
  };
}
