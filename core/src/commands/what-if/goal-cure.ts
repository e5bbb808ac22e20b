/** Finds what ends a missed objective that more nodes would not end: a fix of `check` for `survive`, or the cure of `restore`. */

import { isShortage } from '../../answers/conditions/shortage';
import { judgingObjectives } from '../../answers/objectives/objectives';
import { judgeRestore } from '../../answers/objectives/restore';
import { provenOf } from '../../answers/size/schedule/expected';
import { plannedMonths } from '../../answers/size/schedule/period';
import { groupBy } from '../../base/collections/maps';
import { formatIn, type Language, render, tr, withoutRepeats } from '../../base/messages/message';
import { joined, listOf } from '../../base/messages/punctuation';
import { toEnd } from '../../base/steps';
import { clusterFindings } from '../../check/analyse';
import { trialOf } from '../../check/trial';
import { describeCluster } from '../../model/description/describe';
import type { NextStep } from '../../model/results/next-step';
import { type AnswerOutcome, markOf } from '../../model/results/outcome';
import { catalogue } from '../../rules/catalogue';
import type { Proposal } from '../../workspace/proposal/proposal';

const cure = tr('Fix {paths} first: {fixes}.<cli> `regionwise check` gives the line and the reason.</cli>');

/** The families of the rules about where the replicas go. A spare domain only helps the repair, so it is not tried. */
const placingCodes = /^(policies|placement-rules|replicas|labels)\/(?!isolation-no-spare)/;

/** Returns the step that ends a missed objective in `outcome`, which is the verdict for `horizon` months. */
export function goalCureOf(
  proposal: Proposal,
  outcome: AnswerOutcome,
  language: Language,
  horizon?: number,
): NextStep | undefined {
  const fix = survivalCureOf(proposal, outcome, language);
  if (fix || !isShortage(markOf({ outcome }, 'objectives.restore') ?? 'ok')) return fix;
  const described = describeCluster(proposal.cluster, proposal.plan);
  const advice = judgeRestore(described, horizon ?? plannedMonths(described))?.cure;
  return advice && { title: render(advice, language), commands: [] };
}

/** Tries the first fixes of each rule together on copies of the files. Returns those of the first rule that helps. */
function survivalCureOf(
  proposal: Proposal,
  outcome: AnswerOutcome,
  language: Language,
): NextStep | undefined {
  if (markOf({ outcome }, 'objectives.survive') !== 'failed') return undefined;
  const rules = catalogue.filter(({ code }) => placingCodes.test(code));
  const findings = clusterFindings(proposal.cluster, proposal.workspace, rules);
  const tryEdits = trialOf(() => proposal);
  for (const [code, ofRule] of groupBy(findings, (finding) => finding.code)) {
    const fixes = ofRule.flatMap((finding) => finding.fixes[0] ?? []);
    const edits = fixes.flatMap((fix) => fix.edits);
    const fixed = edits.length > 0 ? tryEdits(edits) : undefined;
    const [goal] = fixed
      ? toEnd(judgingObjectives(provenOf(fixed), 0, { only: ['survive'], depth: 'sample' }))
      : [];
    // Other labels may only hide the failure, so they have to prove the goal.
    if (goal?.status !== 'met' && (goal?.status !== 'unknown' || code.startsWith('labels/'))) continue;
    const title = formatIn(language)(cure, {
      paths: listOf([...new Set(edits.map(({ at }) => at.block.path))]),
      fixes: joined(withoutRepeats(fixes.map((fix) => fix.title)), 'semicolon'),
    });
    return { title, commands: [] };
  }
  return undefined;
}
