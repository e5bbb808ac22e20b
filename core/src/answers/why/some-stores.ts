/** Answers `why` from a filtered list alone. It speaks of the listed stores, and claims nothing about the cluster. */

import { message, tr } from '../../base/messages/message';
import { paragraph } from '../../base/messages/punctuation';
import type { Unrendered } from '../../base/messages/rendered';
import { type Result, refused } from '../../base/result';
import { explainStore } from '../../engines/placement/explain/explain-store';
import type { Description } from '../../model/description/describe';
import { trouble, verdictOf } from '../../model/results/verdict';
import type { WhyResult } from '../../model/results/why-result';
import { pdCommand } from '../actions/pd-ctl';
import { commandTargetOf } from '../diagnosis/advice/command-target';
import { commandsWithSetup, withoutRepeatedSetup } from '../diagnosis/advice/next-steps';
import { Explainer } from '../diagnosis/explainer';
import { findStore } from '../diagnosis/find-store-or-region';
import { point, verdictFields } from '../diagnosis/points';
import { nodesNotUp } from './node-states';
import { withNodesNotUp } from './not-up';

const messages = {
  question: tr('What does the list show of its stores?'),
  headline: tr('Only some stores are listed'),
  up: tr('Store {store} is Up.'),
  refuses: tr('Store {store} is Up, but takes no replica, because {why}.'),
  others: tr(
    'The other stores are not listed, so this does not show whether data is offline, or whether PD can move it.',
  ),
  listAll: tr('List all stores without a filter, and ask again with that output.'),
  needsAll: tr(
    'This question needs all stores, but only some are listed. Run `pd-ctl store` without a filter.',
  ),
};

/** Returns the states of the listed stores, or of `store` alone. Refuses a question about a Region or a failure. */
export function whyOfSomeStores(
  described: Description,
  { store, region, fail }: Readonly<Partial<Record<'store' | 'region' | 'fail', string>>>,
): Result<Unrendered<WhyResult>> {
  if (region !== undefined || fail !== undefined) return refused(messages.needsAll);
  const asked = store === undefined ? undefined : findStore(described, store);
  if (asked?.ok === false) return asked;
  const notUp = nodesNotUp(described, asked?.result.node.id);
  const explainer = new Explainer(described);
  const listed = described.source.cluster.running?.state.singleStores ?? [];
  const upIds = new Set(listed.flatMap(({ id, state }) => (state === 'Up' ? id : [])));
  const upSentences = (asked ? [asked.result] : described.stores).flatMap(({ node, store: one }) => {
    if (!upIds.has(one.id)) return [];
    const [refusal] = explainStore(described.view, one).takesRegions;
    return refusal
      ? message(messages.refuses, { store: node.id, why: explainer.refusal(refusal).sentence })
      : message(messages.up, { store: node.id });
  });
  const gap = trouble(notUp.length > 0 ? 'warning' : 'unknown', message(messages.headline));
  const answer = withNodesNotUp(
    {
      schema: 'regionwise/why/1',
      outcome: verdictOf([{ what: 'scheduling', trouble: gap, rests: [{ sources: ['pd-ctl store'] }] }], []),
      cluster: described.name,
      path: described.path,
      question: message(messages.question),
      failed: [],
      ...verdictFields({
        ok: false,
        points: [
          ...(upSentences.length > 0 ? [point('listed', paragraph(upSentences))] : []),
          point('unseen', message(messages.others)),
        ],
      }),
      next: [],
      assumptions: [],
    },
    notUp,
  );
  const listAll = {
    title: message(messages.listAll),
    ...commandsWithSetup([pdCommand('store')], commandTargetOf(described, [])),
  };
  return { ok: true, result: { ...answer, next: withoutRepeatedSetup([...answer.next, listAll]) } };
}
