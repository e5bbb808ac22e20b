/**
 * Actions that take lost stores out of the Regions that have no quorum. Sources: tikv/pd pkg/unsaferecovery, and the
 * pages online-unsafe-recovery and tikv-control of TiDB's docs.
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
    // PD forgets all Regions at the end of a recovery. It shows no hole while it knows no Region at all, so that is asked first.
    `until ${pdCommand('region topsize 1')} | grep '"start_key"'; do sleep 10; done`,
    `until ${pdCommand('region range-holes')} | grep -Fx '[]'; do sleep 10; done`,
  ];
}

/** PD asks every store that it knows and that is not `failed` for a report. */
function applyOnline(state: ClusterState, failed: readonly string[]): ReturnType<Action['apply']> {
  if (!pdServes(state)) return { refusal: message(messages.noPd) };
  const [store] = state.cluster.stores.flatMap(({ node, state: now }) =>
    now === 'Tombstone' || failed.includes(node.id) || isRunning(state, node.id) ? [] : node.id,
  );
  if (store !== undefined) return { refusal: message(messages.silent, { store }) };
  return { state: withRecovery(state, { givenUp: failed }) };
}

/** Names the lost stores to a PD that knows them, and waits until it knows all Regions again. PD makes them Tombstone. */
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

/** After pd-recover: every store that PD does not know counts as lost. So all `liveStores` must have registered first. */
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

/** Prints the ids that `removeFailedStoresOffline` needs; nothing where they are known. */
export function showStoreIds(access: Access, stores: readonly StoreName[]): string[] {
  return knownIds(stores) === undefined
    ? [`stores=${storeIds(access, stores)} && echo "STORE_IDS=$stores"`]
    : [];
}

/** For the machine of each TiKV that is left, while it is stopped. `--data-dir` is there since v5.1. */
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

/** Asks a running TiKV. tikv-ctl has its own names for the flags of the certificate. */
export function tikvRead(access: Access, store: string, command: string): string {
  const tls = tlsFlags(access)
    .replace(/ --(ca|cert|key)(?:cert)? /g, ' --$1-path ')
    .replaceAll('/pd-tls/', '/tikv-tls/');
  if (access.platform === 'tiup')
    return `tiup ctl:${wordOr('VERSION', access.version)} tikv --host ${shellWord(hostPort(store))}${tls} ${command}`;
  const pod = wordOr('TIKV', access.operator === 'v2' ? undefined : podName(store));
  return kubectl(atPod(access, store), 'exec', `${pod} -- /tikv-ctl --host 127.0.0.1:20160${tls} ${command}`);
}
