import type { Severity } from '../../base/findings/finding';
import { type Template, tr } from '../../base/messages/message';
import { shownStateOf } from '../../input/cluster/as-running';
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
    if (running === undefined && shown === undefined) return;
    const copies = replication.maxReplicas.value;
    const up = instances.filter(
      (one) => isTiKV(one) && !running?.absent.has(one) && shownStateOf(cluster, one) === 'Up',
    );
    const awaited = new Set(outageIn(cluster, plan)?.stores.map(({ id }) => id));
    for (const instance of instances) {
      if (!holdsRegions(instance) || running?.unlisted.has(instance)) continue;
      const store = running?.storeOf.get(instance);
      const state = shownStateOf(cluster, instance);
      const dumped = store?.state === state ? store : undefined;
      // `state/node-down` reports a node that only other output, not the dump of the stores, shows as down.
      if (dumped === undefined && state !== 'Offline') continue;
      const isStuck = state === 'Offline' && isTiKV(instance) && up.length < copies;
      const note = awaited.has(instance.id) ? inOutage : isStuck ? stuck : messages[state];
      if (note === undefined) continue;
      yield {
        at: instance.head,
        severity: note.severity,
        template: note.template,
        args: {
          id: instance.id,
          ...(note === inOutage ? { state } : {}),
          ...(isStuck ? { up: up.length, copies } : {}),
        },
        related: dumped === undefined ? [] : [related(dumped.stateAt, inDump, { id: dumped.id, state })],
      };
    }
  },
};

const inDump = tr('Store {id}: {state}.');

interface StateMessage {
  readonly severity: Severity;
  readonly template: Template;
}

/** The message for a store that cannot leave, because PD removes a copy only after another store has one. */
const stuck: StateMessage = {
  severity: 'warning',
  template: tr(
    '{id} is Offline and stays so: {up} other stores are up, and {copies} copies are needed. Add a store, or cancel the removal.',
  ),
};

const inOutage: StateMessage = {
  severity: 'warning',
  template: tr(
    '{id} does not answer, and its state is {state}. PD cannot rebuild its copies in Regions without a quorum.',
  ),
};

const messages: Readonly<Record<RunningStoreState, StateMessage | undefined>> = {
  Up: undefined,
  Disconnected: {
    severity: 'warning',
    template: tr('{id} is Disconnected: PD has not heard of it for 20 s. Its copies count as failed.'),
  },
  Down: {
    severity: 'warning',
    template: tr(
      '{id} is Down: PD rebuilds its copies elsewhere, as far as there is room. Its copies count as failed.',
    ),
  },
  Offline: {
    severity: 'information',
    template: tr('{id} is Offline: it gives its Regions to the other stores and then leaves.'),
  },
  Tombstone: {
    severity: 'information',
    template: tr(
      '{id} is Tombstone: it has left the cluster. Remove it from the file (`tiup cluster prune`).',
    ),
  },
};
