/**
 * Provides the actions that remove lost stores from the Regions that have no quorum. Sources: tikv/pd
 * pkg/unsaferecovery, and the pages online-unsafe-recovery and tikv-control of TiDB's docs.
 */

import { atLeast } from '../../base/facts/versions';
import { message, tr } from '../../base/messages/message';
import type { Action, ClusterAccess, ClusterState } from './action';
import { kubectl } from './kubectl';
import { pdCommand, type StoreHandle, storeIdsWord, tlsFlags } from './pd-ctl';
import { accessForPod, podName } from './pods';
import { irreversible, isRunning, pdServes, withRecovery } from './processes';
import { hostPort, shellWord, withOutputCheck, wordOrVariable } from './shell';

const messages = {
  writesLost: tr('Writes that only the lost stores had are gone.'),
  noPd: tr('PD has no leader.'),
  unknownStore: tr('PD does not know the store {store}.'),
  silent: tr('PD would wait in vain for {store}.'),
  running: tr('{store} is still running.'),
};

/** The first version in which `remove-failed-stores` has `--auto-detect`. */
export const autoDetectSince = 'v6.3.0';

/** Returns PD's ids of the stores, separated by commas, or undefined if an id is unknown. */
function knownIds(stores: readonly StoreHandle[]): string | undefined {
  return stores.every(({ id }) => id !== undefined) ? stores.map(({ id }) => id).join(',') : undefined;
}

/** Returns the commands of an online recovery, which PD runs. `target` is a list of store ids or `--auto-detect`. */
function onlineRecoveryCommands(target: string): string[] {
  const show = 'unsafe remove-failed-stores show';
  return [
    pdCommand(`unsafe remove-failed-stores ${target}`),
    `while ${pdCommand(show)} | grep 'Collecting reports'; do sleep 10; done`,
    withOutputCheck(pdCommand(show), 'recovery [Ff]inished'),
    // After a recovery, PD drops its Region records. While it has none, `range-holes` is empty and proves nothing. So
    // wait for the first Region, and only then for the holes in the key space to close.
    `until ${pdCommand('region topsize 1')} | grep '"start_key"'; do sleep 10; done`,
    `until ${pdCommand('region range-holes')} | grep -Fx '[]'; do sleep 10; done`,
  ];
}

/**
 * Applies an online recovery to the state. The `failed` stores become `givenUp`: they no longer count in any quorum. PD
 * waits for a report from every other known store, so the recovery is refused unless all of them are running.
 */
function applyOnline(state: ClusterState, failed: readonly string[]): ReturnType<Action['apply']> {
  if (!pdServes(state)) return { refusal: message(messages.noPd) };
  const [silentStore] = state.described.stores.flatMap(({ node, state: storeState }) =>
    storeState === 'Tombstone' || failed.includes(node.id) || isRunning(state, node.id) ? [] : node.id,
  );
  if (silentStore !== undefined) return { refusal: message(messages.silent, { store: silentStore }) };
  return { state: withRecovery(state, { givenUp: failed }) };
}

/**
 * Returns an action that reports the lost stores to PD, and waits until PD has records of all Regions again. PD marks
 * the stores as Tombstone. It refuses unknown stores, which can occur after pd-recover.
 */
export function removeFailedStores(stores: readonly StoreHandle[]): Action {
  return {
    commands: (access) => onlineRecoveryCommands(storeIdsWord(access, stores)),
    apply: (state) => {
      const failed = [...state.dead];
      // `unregistered` lists the stores that have not registered with PD again since pd-recover.
      const store = state.recovery?.unregistered?.find((id) => failed.includes(id));
      return store === undefined
        ? applyOnline(state, failed)
        : { refusal: message(messages.unknownStore, { store }) };
    },
    undo: irreversible(messages.writesLost),
  };
}

/**
 * Returns a recovery for use after pd-recover. It treats every store that is unknown to PD as lost, so it first waits
 * until `liveStoreCount` stores have registered.
 */
export function removeUnknownStores(liveStoreCount: number): Action {
  return {
    commands: () => [
      `until [ "$(${pdCommand('store')} | grep -c '"state_name": "Up"')" -ge ${liveStoreCount} ]; do sleep 5; done`,
      ...onlineRecoveryCommands('--auto-detect'),
    ],
    apply: (state) => applyOnline(state, state.recovery?.unregistered ?? []),
    undo: irreversible(messages.writesLost),
  };
}

/** Returns a command that prints the store ids for `removeFailedStoresOffline`, or no command if the ids are known. */
export function showStoreIds(access: ClusterAccess, stores: readonly StoreHandle[]): string[] {
  return knownIds(stores) === undefined
    ? [`stores=${storeIdsWord(access, stores)} && echo "STORE_IDS=$stores"`]
    : [];
}

/**
 * Returns an action that runs tikv-ctl. The user runs it on the machine of each remaining TiKV while that TiKV is
 * stopped. tikv-ctl has `--data-dir` since v5.1.
 */
export function removeFailedStoresOffline(stores: readonly StoreHandle[]): Action {
  return {
    commands: ({ version }) => [
      `tikv-ctl ${atLeast(version, 'v5.1.0') ? `--data-dir "\${DATA_DIR:?}"` : `--db "\${DATA_DIR:?}"/db`} unsafe-recover remove-fail-stores -s ${knownIds(stores) ?? `"\${STORE_IDS:?}"`} --all-regions`,
    ],
    apply: (state) => {
      const running = state.described.nodes.find(({ id, role }) => role === 'tikv' && isRunning(state, id));
      return running === undefined
        ? { state: withRecovery(state, { givenUp: [...state.dead] }) }
        : { refusal: message(messages.running, { store: running.id }) };
    },
    undo: irreversible(messages.writesLost),
  };
}

/** Returns a tikv-ctl command that queries a running TiKV. tikv-ctl has its own names for the certificate flags. */
export function tikvCtlCommand(access: ClusterAccess, store: string, command: string): string {
  const tls = tlsFlags(access)
    .replace(/ --(ca|cert|key)(?:cert)? /g, ' --$1-path ')
    .replaceAll('/pd-tls/', '/tikv-tls/');
  if (access.platform === 'tiup')
    return `tiup ctl:${wordOrVariable('VERSION', access.version)} tikv --host ${shellWord(hostPort(store))}${tls} ${command}`;
  const pod = wordOrVariable('TIKV', access.operator === 'v2' ? undefined : podName(store));
  // kubectl chooses the first container, which is a log tailer with `separateRaftLog` or `separateRocksDBLog`.
  return kubectl(
    accessForPod(access, store),
    'exec',
    `${pod} -c tikv -- /tikv-ctl --host 127.0.0.1:20160${tls} ${command}`,
  );
}
