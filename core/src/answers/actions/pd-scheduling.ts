/** Provides the actions on PD's schedulers and store records. Source: tikv/pd tools/pd-ctl/pdctl/command. */

import { message, tr } from '../../base/messages/message';
import { type Access, type Action, withEntry } from './action';
import { pdCommand, type StoreName, storeIds } from './pd-ctl';
import { shellWord } from './shell';

const unknown = tr('The old value of {name} is unknown. Note it first.');

/** Returns an action whose command of pd-ctl sets the entry `name` of PD's state. */
function setting(
  name: string,
  value: string | undefined,
  command: string | ((access: Access) => string),
  inverse?: () => Action,
): Action {
  return {
    commands: (access) => [pdCommand(typeof command === 'string' ? command : command(access))],
    apply: (state) => ({ state: { ...state, pdSettings: withEntry(state.pdSettings, name, value) } }),
    undo: () => (inverse === undefined ? { destroys: message(unknown, { name }) } : [inverse()]),
  };
}

export function addScheduler(name: string): Action {
  return setting(name, 'running', `scheduler add ${shellWord(name)}`, () => removeScheduler(name));
}

/** Returns an action that removes a scheduler. `evict-leader-scheduler-4` removes only store 4 from that scheduler. */
export function removeScheduler(name: string): Action {
  return setting(name, undefined, `scheduler remove ${shellWord(name)}`);
}

export function resumeScheduler(name: string): Action {
  return setting(name, 'running', `scheduler resume ${shellWord(name)}`);
}

export function evictLeaders(store: StoreName): Action {
  return setting(
    `evict-leader-scheduler ${store.address}`,
    'running',
    (access) => `scheduler add evict-leader-scheduler ${storeIds(access, [store])}`,
  );
}

/** Returns an action that sets a store's weights. `weights` has PD's store id, the leader weight and the Region weight. */
export function setStoreWeight(weights: string): Action {
  return setting(`weight of store ${weights.split(' ')[0]}`, weights, `store weight ${weights}`);
}

/** Returns an action that deletes a store directly in PD, for a store that the deployer does not manage. */
export function deleteStore(store: StoreName): Action {
  return setting(
    `state of ${store.address}`,
    'Offline',
    (access) => `store delete ${storeIds(access, [store])}`,
  );
}
