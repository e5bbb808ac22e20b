import { render, translate } from '#core/base';
import { checkFixes, toFindingResult, withFindingsOf } from '#core/check';
import type { FixAction, ReportActionAnswer } from '../../../protocol/report-action';
import { fixDigest } from '../../../report/acts/fix-digest';
import { editAnswer, outdated, type Target } from './target';

/** The edit of a quick fix, if the current texts still have that very fix. */
export function fixAction(target: Target, { path, code, digest }: FixAction): ReportActionAnswer {
  const analysis = withFindingsOf(new Set([path]), target.reading.analysis);
  const findings = (analysis.byFile.get(path) ?? []).filter((finding) => finding.code === code);
  for (const finding of findings) {
    const result = toFindingResult(finding, analysis);
    const shown = result.fixes.find((one) => fixDigest(result, one) === digest);
    const fix = finding.fixes.find(({ title }) => render(title, analysis.language) === shown?.title);
    const checked = fix && checkFixes([{ finding, fix }], analysis);
    if (checked?.ok) return editAnswer(target, checked.result);
  }
  return { message: translate(outdated, target.language) };
}
