/** Judges one intermediate state of a change with `check`, including its budgets, and with `survive`. */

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

/** Returns a judge that finds the flaws that neither end has. It also serves rollbacks, and caches equal states. */
export const stateJudge = rememberedPair((book: Runbook, checker: Checker): StateJudge => {
  const files = filesJudge(book, checker);
  const survival = survivalJudge(book);
  return (state) => {
    const ids = files.nodesOf(state);
    const lost = survival(state, ids);
    // The rules on PD's majority would repeat a failure that is no longer survived.
    return [
      ...files.flawsOf(state).filter(({ key }) => lost.length === 0 || !key.startsWith('pd/')),
      ...labelFlaws(book.sides, state.cluster, ids),
      ...lost,
    ];
  };
});

const missing = tr(
  '{store} has no label {level}, so PD cannot keep its copies apart from others on that level.',
);

/**
 * Returns a flaw if a store lacks a location label that PD requires in this state, which no stored file shows. `ids`
 * are the serving nodes. Pods are skipped, because they get their labels from their Nodes.
 */
function labelFlaws({ today, wanted }: Sides, cluster: Description, ids: ReadonlySet<string>): Flaw[] {
  const [first] = cluster.isKubernetes ? [] : gapsIn(cluster).filter(({ store }) => ids.has(store));
  if (first === undefined || [today, wanted].some(({ description }) => gapsIn(description).length > 0))
    return [];
  return [{ key: 'labels/missing-level', harm: 'warning', why: message(missing, first) }];
}

function gapsIn({ stores, view }: Description): { store: string; level: string }[] {
  return stores
    .filter(({ node }) => node.role === 'tikv')
    .flatMap(({ node, store }) =>
      view.config.replication.locationLabels
        .filter((level) => labelValueIn(store.labels, level) === '')
        .map((level) => ({ store: node.id, level })),
    );
}
