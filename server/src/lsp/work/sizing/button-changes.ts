/** The background job behind the report's buttons that apply a fix or add nodes. */

import { type FileChange, render } from '#core/base';
import { type Analysis, checkFixes, toFindingResult, withFindingsOf } from '#core/check';
import { orderFix } from '#core/commands';
import type { FixAction, OrderAction } from '../../../protocol/report-action';
import { editsDigest, fixDigest } from '../../../report/acts/fix-digest';
import { clustersWithId } from '../document-clusters';
import type { JobParams } from '../job-params';

/** Returns the button's changes, or none unless the files still produce exactly the edits whose hash is its `digest`. */
// biome-ignore lint/correctness/useYield: During a pause, another job could change the offsets of the places.
export function* buttonChanges(
  analysis: Analysis,
  {
    action,
    cluster: id,
    path,
  }: JobParams & { readonly action: FixAction | OrderAction; readonly cluster: string | undefined },
): Generator<unknown, readonly FileChange[]> {
  if (action.kind === 'fix') return reportedFixChanges(analysis, action);
  const [cluster] = id === undefined ? [] : clustersWithId(analysis, path, id);
  const order = cluster && orderFix(cluster, analysis);
  return order && editsDigest(order.fix) === action.digest ? order.changes : [];
}

/** In a line of its base, an overlay has other fixes than the base itself, so those are tried first. */
function reportedFixChanges(analysis: Analysis, action: FixAction): readonly FileChange[] {
  const ofOverlay = analysis.layering ? fixChanges(analysis, action) : [];
  return ofOverlay.length > 0
    ? ofOverlay
    : fixChanges(withFindingsOf(new Set([action.path]), analysis), action);
}

function fixChanges(analysis: Analysis, { path, code, digest }: FixAction): readonly FileChange[] {
  const findings = (analysis.byFile.get(path) ?? []).filter((finding) => finding.code === code);
  for (const finding of findings) {
    const result = toFindingResult(finding, analysis);
    // The digest was computed from the fix's rendered form. Find that form first, then look up the original fix by its
    // title.
    const matchingFix = result.fixes.find((renderedFix) => fixDigest(result, renderedFix) === digest);
    const fix = finding.fixes.find(({ title }) => render(title, analysis.language) === matchingFix?.title);
    const checked = fix && checkFixes([{ finding, fix }], analysis);
    if (checked?.ok) return checked.result;
  }
  return [];
}
