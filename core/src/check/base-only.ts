/** Marks a verdict as that of a Kustomize base, because the deployed cluster may differ from it. */

import { type Language, message, render, tr } from '../base/messages/message';
import { rendered } from '../base/messages/rendered';
import type { Cluster } from '../input/cluster/cluster';
import { type AnswerOutcome, type Headline, headlineOf } from '../model/results/outcome';
import { trouble, withCheck } from '../model/results/verdict';
import { hasUnseenOverlays, renderingTool, unappliedPatches } from '../workspace/unapplied-patches';
import type { Workspace } from '../workspace/workspace';

const messages = {
  base: tr('Base only: {headline}'),
  unapplied: {
    ...tr('The base passes, but its patches are not applied: run {tool}'),
    short: tr('Base only: run {tool}'),
  },
};

/** Takes the ✓ from an outcome if a patch was left out. */
export function withPatchCondition(
  outcome: AnswerOutcome,
  cluster: Cluster,
  workspace: Workspace,
  language: Language,
): AnswerOutcome {
  const tool = renderingTool(cluster, workspace);
  if (tool === undefined) return outcome;
  const reason = message(outcome.status === 'ok' ? messages.unapplied : messages.unapplied.short, { tool });
  return rendered(withCheck(outcome, { what: 'patches', trouble: trouble('unknown', reason) }), language);
}

/** Begins the headline with "Base only" if overlays change the cluster, or may do so. */
export function namedAsBase<T extends Headline>(
  verdict: T,
  cluster: Cluster,
  workspace: Workspace,
  language: Language,
): T {
  const isBase = unappliedPatches(cluster, workspace).length > 0 || hasUnseenOverlays(cluster, workspace);
  if (!isBase || verdict.decidedBy === 'patches') return verdict;
  const [long, short] = [
    message(messages.base, { headline: verdict.headline }),
    message(messages.base, { headline: verdict.short ?? verdict.headline }),
  ];
  return {
    ...verdict,
    ...rendered<Headline>(headlineOf(verdict.status, long, short), language),
    short: render(short, language),
  };
}
