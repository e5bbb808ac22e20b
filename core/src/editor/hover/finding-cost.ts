/** Says what a finding costs in its cluster. The words are those of the first lens, or of the hint that its fix would get. */

import type { Finding } from '../../base/findings/finding';
import { formatIn, type Language, render, tr } from '../../base/messages/message';
import type { Steps } from '../../base/steps';
import { withFix } from '../../check/outage-mistake';
import { editEffect } from '../../commands/compare/edit-effect';
import type { Cluster } from '../../input/cluster/cluster';
import { inlineMarkdown } from '../../present/summary-markdown';
import { agedTo, type Workspace } from '../../workspace/workspace';
import { hasSlowHoldings } from '../lenses/holds';
import { findingLossOf, mayCostQuorum } from '../outcomes/finding-loss';

const afterFix = tr('With the fix: {effect}');

export interface FindingCost {
  /** One line. It is absent if the harm of `fail` may have another cause. */
  readonly markdown?: string | undefined;
  /** The failure that shows the cost, in the syntax of `--fail`. */
  readonly fail?: string;
  /** The index of the fix that removes the cost. */
  readonly fixIndex?: number | undefined;
}

/** Returns false if `findingCostOf` is certain to find nothing. */
export function mayHaveCost(finding: Finding): boolean {
  return mayCostQuorum(finding) || (finding.fixes.length > 0 && finding.severity !== 'hint');
}

/** Returns the loss that a finding makes fatal, or else what its first fix changes in survival, room and price. */
export function* findingCostOf(
  finding: Finding,
  cluster: Cluster,
  workspace: Workspace,
  { language, today }: { readonly language: Language; readonly today?: string | undefined },
): Steps<FindingCost | undefined> {
  const loss = mayCostQuorum(finding) ? yield* findingLossOf(finding, cluster, workspace) : undefined;
  if (loss !== undefined) {
    const { harm, ...rest } = loss;
    return { ...rest, markdown: harm && inlineMarkdown(render(harm, language)) };
  }
  const [fix] = finding.fixes;
  // Saved output of pd-ctl overrides an edit, so the two sides would not show the effect of the fix.
  if (fix === undefined || hasSlowHoldings(cluster) || workspace.files.some(({ state }) => state))
    return undefined;
  const aged = agedTo(workspace, today);
  const fixed = withFix(fix, cluster, aged);
  const unfixed = { workspace: aged, cluster, plan: aged.plans.get(cluster) };
  const effect = fixed && (yield* editEffect(unfixed, fixed, language, today));
  return (
    effect && {
      markdown: inlineMarkdown(formatIn(language)(afterFix, { effect: effect.label })),
      fixIndex: 0,
    }
  );
}
