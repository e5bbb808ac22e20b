/** Provides the actions on PD's schedulers and store records. Source: tikv/pd tools/pd-ctl/pdctl/command. */

import { message, tr } from '../../base/messages/message';
import { type Action, type ClusterAccess, withEntry } from './action';
import { pdCommand, type StoreHandle, storeIdsWord } from './pd-ctl';
import { shellWord } from './shell';

const unknownOldValue = tr('The old value of {name} is unknown. Note it first.');

/**
 * Returns an action that runs one pd-ctl command. Its effect is modelled by setting `pdSettings[name]` to `value`, or
 * by deleting the entry if `value` is undefined. Without `inverse`, the action cannot be undone.
 */
function pdCtlAction(
  name: string,
  value: string | undefined,
  command: string | ((access: ClusterAccess) => string),
  inverse?: () => Action,
): Action {
  return {
    commands: (access) => [pdCommand(typeof command === 'string' ? command : command(access))],
    apply: (state) => ({ state: { ...state, pdSettings: withEntry(state.pdSettings, name, value) } }),
    undo: () => (inverse === undefined ? { destroys: message(unknownOldValue, { name }) } : [inverse()]),
  };
}

export function addScheduler(name: string): Action {
  return pdCtlAction(name, 'running', `scheduler add ${shellWord(name)}`, () => removeScheduler(name));
}

/** Returns an action that removes a scheduler. `evict-leader-scheduler-4` removes only store 4 from that scheduler. */
export function removeScheduler(name: string): Action {
  return pdCtlAction(name, undefined, `scheduler remove ${shellWord(name)}`);
}

export function resumeScheduler(name: string): Action {
  return pdCtlAction(name, 'running', `scheduler resume ${shellWord(name)}`);
}

export function evictLeaders(store: StoreHandle): Action {
  return pdCtlAction(
    `evict-leader-scheduler ${store.address}`,
    'running',
    (access) => `scheduler add evict-leader-scheduler ${storeIdsWord(access, [store])}`,
  );
}

/** Returns an action that sets a store's weights. `weights` is the text `STORE_ID LEADER_WEIGHT REGION_WEIGHT`. */
export function setStoreWeight(weights: string): Action {
  return pdCtlAction(`weight of store ${weights.split(' ')[0]}`, weights, `store weight ${weights}`);
}

/** Returns an action that deletes a store directly in PD, for a store that neither TiUP nor TiDB Operator manages. */
export function deleteStore(store: StoreHandle): Action {
  return pdCtlAction(
    `state of ${store.address}`,
    'Offline',
    (access) => `store delete ${storeIdsWord(access, [store])}`,
  );
}
