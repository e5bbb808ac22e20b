/** Judges one intermediate state of a change as the `check` and `survive` commands would. */

import { rememberedPair } from '../../../base/collections/remembered';
import { message, tr } from '../../../base/messages/message';
import { labelValueIn } from '../../../engines/placement/store/label';
import type { Description } from '../../../model/description/describe';
import type { ClusterState } from '../../actions/action';
import type { Runbook } from '../runbook';
import type { Sides } from '../sides';
import { type Checker, filesJudge } from './files';
import type { Flaw } from './flaw';
import { survivalJudge } from './survival';

export type StateJudge = (state: ClusterState) => readonly Flaw[];

/**
 * Returns a function that lists the flaws of a state. It leaves out what is already wrong at the start or at the end
 * of the change. The function is shared with the rollbacks, so that they reuse its cached results for equal states.
 */
export const stateJudge = rememberedPair((runbook: Runbook, checker: Checker): StateJudge => {
  const files = filesJudge(runbook, checker);
  const survivalFlawsOf = survivalJudge(runbook);
  return (state) => {
    const servingIds = files.nodesOf(state);
    const survivalFlaws = survivalFlawsOf(state, servingIds);
    // If the state no longer survives a failure, drop the `pd/` findings about PD's majority, which would only repeat
    // that.
    return [
      ...files.flawsOf(state).filter(({ key }) => survivalFlaws.length === 0 || !key.startsWith('pd/')),
      ...labelFlaws(runbook.sides, state.described, servingIds),
      ...survivalFlaws,
    ];
  };
});

const missingLabel = tr(
  '{store} has no label {level}, so PD cannot keep its replicas apart from others on that level.',
);

/**
 * Returns a flaw if a store lacks one of PD's location labels in this state, although no label is missing before or
 * after the change. `check` cannot find this flaw, because pd-ctl changes PD's labels without changing the files. Pods
 * are skipped, because they get their labels from their Kubernetes Nodes.
 */
function labelFlaws(
  { today, wanted }: Sides,
  described: Description,
  servingIds: ReadonlySet<string>,
): Flaw[] {
  const [first] = described.isKubernetes
    ? []
    : missingLabelsIn(described).filter(({ store }) => servingIds.has(store));
  if (first === undefined || [today, wanted].some((side) => missingLabelsIn(side.described).length > 0))
    return [];
  return [{ key: 'labels/missing-level', harm: 'warning', why: message(missingLabel, first) }];
}

function missingLabelsIn({ stores, view }: Description): { store: string; level: string }[] {
  return stores
    .filter(({ node }) => node.role === 'tikv')
    .flatMap(({ node, store }) =>
      view.config.replication.locationLabels
        .filter((level) => labelValueIn(store.labels, level) === '')
        .map((level) => ({ store: node.id, level })),
    );
}
