/** Reports each store whose state is not `Up` in a dump, in other pasted output (`cluster.shown`), or by TiUP's mark. */

import type { Severity } from '../../base/findings/finding';
import { type Template, tr } from '../../base/messages/message';
import { asRunning, isAssumedLeaving, shownStateOf } from '../../input/cluster/as-running';
import { isTiKV } from '../../input/cluster/cluster';
import type { RunningStoreState } from '../../input/cluster/running';
import { holdsRegions } from '../../model/description/stores';
import { related } from '../messages';
import type { Rule } from '../rule';
import { outageIn } from './offline-now';

export const storeNotUp: Rule = {
  code: 'state/store-not-up',
  severity: 'warning',
  title: tr('A store that is not up'),
  check: function* (cluster, { plan }) {
    const { instances, running, shown, replication } = cluster;
    for (const instance of instances)
      if (instance.offlineMark !== undefined && isAssumedLeaving(cluster, instance))
        yield {
          at: instance.offlineMark,
          severity: 'information',
          template: markedTemplate,
          args: { id: instance.id },
        };
    if (running === undefined && shown === undefined) return;
    const copies = replication.maxReplicas.value;
    const upStores = asRunning(cluster).instances.filter(
      (instance) => isTiKV(instance) && shownStateOf(cluster, instance) === 'Up',
    );
    const outageStoreIds = new Set(outageIn(cluster, plan)?.stores.map(({ id }) => id));
    for (const instance of instances) {
      // `state/drift-store-unlisted` reports the stores that the file does not list.
      if (!holdsRegions(instance) || running?.unlisted.has(instance) || isAssumedLeaving(cluster, instance))
        continue;
      const store = running?.storeOf.get(instance);
      const state = shownStateOf(cluster, instance);
      const storeInDump = store?.state === state ? store : undefined;
      // If the state comes from pasted output and not from a dump, leave it to the rule `state/node-down`. That rule
      // does not cover `Offline` and `Tombstone`.
      if (
        storeInDump === undefined &&
        state !== 'Offline' &&
        shown?.states.get(instance.id)?.state !== 'Tombstone'
      )
        continue;
      const isStuck = state === 'Offline' && isTiKV(instance) && upStores.length < copies;
      const stateMessage = outageStoreIds.has(instance.id)
        ? outageMessage
        : isStuck
          ? stuckMessage
          : messages[state];
      if (stateMessage === undefined) continue;
      yield {
        at: instance.head,
        severity: stateMessage.severity,
        template: stateMessage.template,
        args: {
          id: instance.id,
          ...(stateMessage === outageMessage ? { state } : {}),
          ...(isStuck ? { up: upStores.length, copies } : {}),
        },
        related:
          storeInDump === undefined
            ? []
            : [related(storeInDump.stateAt, dumpedStateTemplate, { id: storeInDump.id, state })],
      };
    }
  },
};

const markedTemplate = tr(
  '{id} is assumed to be leaving: TiUP writes this mark at a scale-in. If `tiup cluster display` shows Tombstone, prune the store. If it shows Up, give the output of `pd-ctl store` with --state.',
);

const dumpedStateTemplate = tr('Store {id}: {state}.');

interface StateMessage {
  readonly severity: Severity;
  readonly template: Template;
}

/** The message for a store that cannot leave, because PD removes a copy only after another store has one. */
const stuckMessage: StateMessage = {
  severity: 'warning',
  template: tr(
    '{id} is Offline and stays so: {up} other stores are up, and {copies} replicas are needed. Add a store, or cancel the removal.',
  ),
};

/** The message for a store whose failure has cost Regions their quorum. */
const outageMessage: StateMessage = {
  severity: 'warning',
  template: tr(
    '{id} does not answer, and its state is {state}. PD cannot rebuild its replicas in Regions without a quorum.',
  ),
};

/** The message for each state, unless `outageMessage` or `stuckMessage` applies. */
const messages: Readonly<Record<RunningStoreState, StateMessage | undefined>> = {
  Up: undefined,
  Disconnected: {
    severity: 'warning',
    template: tr(
      '{id} is Disconnected: PD has had no heartbeat from it for 20 s. Its replicas count as failed.',
    ),
  },
  Down: {
    severity: 'warning',
    template: tr(
      '{id} is Down: PD rebuilds its replicas elsewhere, as far as there is room. Its replicas count as failed.',
    ),
  },
  Offline: {
    severity: 'information',
    template: tr('{id} is Offline: it moves its Regions to the other stores and then leaves.'),
  },
  Tombstone: {
    severity: 'information',
    template: tr(
      '{id} is Tombstone: it has left the cluster. Remove it from the file (`tiup cluster prune`).',
    ),
  },
};
