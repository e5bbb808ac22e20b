/** Applies all safe fixes, for `check --fix`. Each round analyses the files again and applies some of the fixes. */

import { render } from '../base/messages/message';
import { composeChanges, type FileChange } from '../base/text/edit/checked-edits';
import type { FixedResult } from '../model/results/check-result';
import { changedFiles, type InputFile } from '../workspace/files';
import { type AnalysisOptions, analyse } from './analyse';
import { rangeOf } from './check';
import { checkFixes } from './offered-fixes';
import { safeFixes } from './safe-fixes';

/** The result of `check --fix` on a set of files. */
export interface FixedFiles {
  /** All files in their original order, with the fixes applied. */
  readonly files: readonly InputFile[];
  /** The applied fixes in order. Each range refers to the text before the round that applied the fix. */
  readonly fixed: readonly FixedResult[];
  readonly changes: readonly FileChange[];
}

/** The limit on rounds. One fix may enable another, but two fixes that undo each other must not loop forever. */
const maxRounds = 10;

/** Applies the safe fixes of all files until none is left, as "fix all" does in the editor. A second run changes nothing. */
export function fixAll(files: readonly InputFile[], options: AnalysisOptions): FixedFiles {
  const fixed: FixedResult[] = [];
  const changes: FileChange[] = [];
  let current = files;
  for (let round = 0; round < maxRounds; round++) {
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
  const candidates = safeFixes([...analysis.byFile.values()].flat(), analysis);
  const replacingFixes = candidates.filter(({ fix }) => fix.edits.every(({ at }) => at.from < at.to));
  // Apply replacements first, and leave insertions to a later round. Correcting a misspelt key may make it unnecessary
  // to insert that key.
  let chosen = replacingFixes.length > 0 ? replacingFixes : candidates;
  let checked = checkFixes(chosen, analysis);
  // Each fix is valid alone, but two may add the same key. Halve the list until it passes. The dropped fixes return
  // in the next round.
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
