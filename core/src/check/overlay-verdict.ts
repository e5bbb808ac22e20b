/** Keeps a verdict from claiming more than is known about the deployed cluster. */

import { type Language, type Message, message, render, tr } from '../base/messages/message';
import { rendered, type Unrendered } from '../base/messages/rendered';
import type { Cluster } from '../input/cluster/cluster';
import { type AnswerOutcome, type Headline, headlineOf, nowCondition } from '../model/results/outcome';
import type { Remark } from '../model/results/statements/remark';
import { trouble, withCheck, withRemarks } from '../model/results/verdict';
import {
  differingOverlays,
  isOnlyBase,
  leftOutOf,
  overlayNames,
  unappliedKey,
} from '../workspace/kustomize/doubts';
import type { Workspace } from '../workspace/workspace';

const messages = {
  base: tr('Base only: {headline}'),
  differs: {
    ...tr('The base passes, but its overlays change it'),
    short: tr('Base only: see its overlays'),
  },
  gap: { ...tr('Cannot tell: {key} of the overlay is not applied'), short: tr('{key} is not applied') },
  leftOut: {
    ...tr('The manifests pass, but a patch is not applied: run {tool}'),
    short: tr('A patch is not applied'),
  },
  mayChange: tr('The part that Regionwise did not apply could change any of the figures below.'),
  render: tr('Render the manifests with `{tool}`, and run Regionwise on the result.'),
  alsoLeftOut: tr('A patch is not applied. To include it, run Regionwise on the output of `{tool}`.'),
  onlyBase: tr('The figures below are those of the base, which is not deployed as it is.'),
  askOverlay: tr('To see the deployed cluster, run this command on {folders}.'),
};

/**
 * Takes the ✓ from a base whose overlays differ, and from a cluster with a patch that was left out. A key of an overlay that
 * is not applied leaves a failure open too. `hasCommands` is true if the answer uses the cluster's name and namespace.
 */
export function withOverlayDoubts(
  outcome: AnswerOutcome,
  cluster: Cluster,
  workspace: Workspace,
  language: Language,
  hasCommands: boolean,
): AnswerOutcome {
  const [leftOut] = leftOutOf(cluster, workspace);
  const differing = differingOverlays(cluster, workspace, hasCommands);
  if (!leftOut && differing.length === 0) return namedAsBase(outcome, cluster, workspace, language);
  const key = unappliedKey(cluster, workspace);
  const args = { key: key ?? '', tool: leftOut?.tool ?? '', folders: overlayNames(differing) };
  const headline = key ? messages.gap : leftOut ? messages.leftOut : messages.differs;
  const reason = message(key || outcome.status === 'ok' ? headline : headline.short, args);
  const check = { what: 'patches', trouble: trouble('unknown', reason) } as const;
  const isOpen = key !== undefined && outcome.decidedBy !== nowCondition;
  const checked = withCheck(isOpen ? withFailuresOpen(outcome, reason) : outcome, check, isOpen);
  const head = { id: 'unapplied-patches', topic: 'patches', rank: 'vital' } as const;
  const remarks: Unrendered<Remark>[] =
    checked.decidedBy === 'patches'
      ? [
          { ...head, part: 'reason', text: message(leftOut ? messages.mayChange : messages.onlyBase) },
          { ...head, part: 'todo', text: message(leftOut ? messages.render : messages.askOverlay, args) },
        ]
      : leftOut
        ? [{ ...head, part: 'also', status: 'unknown', text: message(messages.alsoLeftOut, args) }]
        : [];
  const result = rendered<AnswerOutcome>(withRemarks(checked, remarks), language);
  return namedAsBase(result, cluster, workspace, language);
}

function withFailuresOpen(outcome: AnswerOutcome, reason: Message): Unrendered<AnswerOutcome> {
  const conditions = outcome.conditions.map((condition) =>
    condition.status === 'failed' ? { ...condition, status: 'unknown' as const, reason } : condition,
  );
  return { ...headlineOf('unknown', reason), conditions };
}

/** Begins the headline with "Base only" if the cluster is not deployed as it is. */
export function namedAsBase<T extends Headline>(
  verdict: T,
  cluster: Cluster,
  workspace: Workspace,
  language: Language,
): T {
  if (!isOnlyBase(cluster, workspace) || verdict.decidedBy === 'patches') return verdict;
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
