/**
 * Provides the actions that remove lost stores from the Regions that have no quorum. Sources: tikv/pd
 * pkg/unsaferecovery, and the pages online-unsafe-recovery and tikv-control of TiDB's docs.
 */

import { atLeast } from '../../base/facts/versions';
import { message, tr } from '../../base/messages/message';
import type { Access, Action, ClusterState } from './action';
import { kubectl } from './kubectl';
import { pdCommand, type StoreName, storeIds, tlsFlags } from './pd-ctl';
import { atPod, podName } from './pods';
import { destroys, isRunning, pdServes, withRecovery } from './processes';
import { checked, hostPort, shellWord, wordOr } from './shell';

const messages = {
  writes: tr('Writes that only the lost stores had are gone.'),
  noPd: tr('PD has no leader.'),
  unknown: tr('PD does not know the store {store}.'),
  silent: tr('PD would wait in vain for {store}.'),
  running: tr('{store} is still running.'),
};

export const autoDetectSince = 'v6.3.0';

function knownIds(stores: readonly StoreName[]): string | undefined {
  return stores.every(({ id }) => id !== undefined) ? stores.map(({ id }) => id).join(',') : undefined;
}

function online(target: string): string[] {
  const show = 'unsafe remove-failed-stores show';
  return [
    pdCommand(`unsafe remove-failed-stores ${target}`),
    `while ${pdCommand(show)} | grep 'Collecting reports'; do sleep 10; done`,
    checked(pdCommand(show), 'recovery [Ff]inished'),
    // PD drops its Region records after a recovery, and reports no holes while it has none. Wait for a Region first.
    `until ${pdCommand('region topsize 1')} | grep '"start_key"'; do sleep 10; done`,
    `until ${pdCommand('region range-holes')} | grep -Fx '[]'; do sleep 10; done`,
  ];
}

/** Applies an online recovery. PD waits for a report from every known store that is not in `failed`. */
function applyOnline(state: ClusterState, failed: readonly string[]): ReturnType<Action['apply']> {
  if (!pdServes(state)) return { refusal: message(messages.noPd) };
  const [store] = state.cluster.stores.flatMap(({ node, state: now }) =>
    now === 'Tombstone' || failed.includes(node.id) || isRunning(state, node.id) ? [] : node.id,
  );
  if (store !== undefined) return { refusal: message(messages.silent, { store }) };
  return { state: withRecovery(state, { givenUp: failed }) };
}

/**
 * Returns an action that reports the lost stores to PD, and waits until PD has records of all Regions again. PD must
 * have records of these stores, and makes them Tombstone.
 */
export function removeFailedStores(stores: readonly StoreName[]): Action {
  return {
    commands: (access) => online(storeIds(access, stores)),
    apply: (state) => {
      const failed = [...state.dead];
      const store = state.recovery?.unregistered?.find((id) => failed.includes(id));
      return store === undefined
        ? applyOnline(state, failed)
        : { refusal: message(messages.unknown, { store }) };
    },
    undo: destroys(messages.writes),
  };
}

/**
 * Returns a recovery for use after pd-recover. It treats every store that is unknown to PD as lost, so it first waits
 * until `liveStores` stores have registered.
 */
export function removeUnknownStores(liveStores: number): Action {
  return {
    commands: () => [
      `until [ "$(${pdCommand('store')} | grep -c '"state_name": "Up"')" -ge ${liveStores} ]; do sleep 5; done`,
      ...online('--auto-detect'),
    ],
    apply: (state) => applyOnline(state, state.recovery?.unregistered ?? []),
    undo: destroys(messages.writes),
  };
}

/** Returns a command that prints the ids that `removeFailedStoresOffline` needs, or no command if the ids are known. */
export function showStoreIds(access: Access, stores: readonly StoreName[]): string[] {
  return knownIds(stores) === undefined
    ? [`stores=${storeIds(access, stores)} && echo "STORE_IDS=$stores"`]
    : [];
}

/** Returns an action to run on the machine of each remaining TiKV while it is stopped. `--data-dir` exists since v5.1. */
export function removeFailedStoresOffline(stores: readonly StoreName[]): Action {
  return {
    commands: ({ version }) => [
      `tikv-ctl ${atLeast(version, 'v5.1.0') ? `--data-dir "\${DATA_DIR:?}"` : `--db "\${DATA_DIR:?}"/db`} unsafe-recover remove-fail-stores -s ${knownIds(stores) ?? `"\${STORE_IDS:?}"`} --all-regions`,
    ],
    apply: (state) => {
      const running = state.cluster.nodes.find(({ id, role }) => role === 'tikv' && isRunning(state, id));
      return running === undefined
        ? { state: withRecovery(state, { givenUp: [...state.dead] }) }
        : { refusal: message(messages.running, { store: running.id }) };
    },
    undo: destroys(messages.writes),
  };
}

/** Returns a tikv-ctl command that queries a running TiKV. tikv-ctl has its own names for the certificate flags. */
export function tikvRead(access: Access, store: string, command: string): string {
  const tls = tlsFlags(access)
    .replace(/ --(ca|cert|key)(?:cert)? /g, ' --$1-path ')
    .replaceAll('/pd-tls/', '/tikv-tls/');
  if (access.platform === 'tiup')
    return `tiup ctl:${wordOr('VERSION', access.version)} tikv --host ${shellWord(hostPort(store))}${tls} ${command}`;
  const pod = wordOr('TIKV', access.operator === 'v2' ? undefined : podName(store));
  return kubectl(atPod(access, store), 'exec', `${pod} -- /tikv-ctl --host 127.0.0.1:20160${tls} ${command}`);
}
