import { render } from '../base/messages/message';
import { composeChanges, type FileChange } from '../base/text/edit/checked-edits';
import type { FixedResult } from '../model/results/results';
import { changedFiles, type InputFile } from '../workspace/files';
import { type AnalysisOptions, analyse } from './analyse';
import { rangeOf } from './check';
import { checkFixes } from './offered-fixes';
import { safeFixes } from './safe-fixes';

/** What `check --fix` makes of a set of files. */
export interface FixedFiles {
  /** All files of the set in their order, the changed ones with their new text. */
  readonly files: readonly InputFile[];
  /** What was fixed, in the order in which it was, at its place just before. */
  readonly fixed: readonly FixedResult[];
  readonly changes: readonly FileChange[];
}

/** A fix may bring what another one can then mend; two that undo each other must not go on for ever. */
const roundsMax = 10;

/**
 * Applies the safe fixes of all files, as "fix all" in the editor does, until none is left: what is fixed once is not
 * changed by a second time.
 */
export function fixAll(files: readonly InputFile[], options: AnalysisOptions): FixedFiles {
  const fixed: FixedResult[] = [];
  const changes: FileChange[] = [];
  let current = files;
  for (let round = 0; round < roundsMax; round++) {
    const next = fixOnce(current, options);
    if (next.fixed.length === 0) break;
    fixed.push(...next.fixed);
    changes.push(...next.changes);
    current = next.files;
  }
  return { files: current, fixed, changes: composeChanges(changes) };
}

function fixOnce(files: readonly InputFile[], options: AnalysisOptions): FixedFiles {
  const analysis = analyse(files, options);
  const safe = safeFixes([...analysis.byFile.values()].flat(), analysis);
  const mending = safe.filter(({ fix }) => fix.edits.every(({ at }) => at.from < at.to));
  // What stands there is mended before anything is added: a misspelt key may be the one that is missing.
  let chosen = mending.length > 0 ? mending : safe;
  let checked = checkFixes(chosen, analysis);
  // Each fix is sound alone, but two may add the same key. The next round has those that are left out here.
  while (!checked.ok) {
    chosen = chosen.slice(0, chosen.length >> 1);
    checked = checkFixes(chosen, analysis);
  }
  return {
    files: changedFiles(files, checked.result),
    fixed: chosen.map(({ finding, fix }) => ({
      path: finding.at.block.path,
      code: finding.code,
      title: render(fix.title, options.language),
      range: rangeOf(finding.at, analysis),
    })),
    changes: checked.result,
  };
}
