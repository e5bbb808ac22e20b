/** Checks the machines on which an old TiKV runs beside its successor: they share the memory, and may share no folder. */

import { message, tr } from '../../../base/messages/message';
import { abbreviatedList } from '../../../base/messages/name-lists';
import { printBytes } from '../../../base/units/print';
import { type Instance, isTiKV } from '../../../input/cluster/cluster';
import { defaultCacheShare } from '../../../model/sizing/memory/cache-bytes';
import { idleMemoryBudgets, worstExcesses } from '../../../model/sizing/memory/machines';
import type { ClusterState } from '../../actions/action';
import { withTopologyEdits } from '../../actions/tiup';
import { type Checker, storedText } from '../judge/files';
import type { RefusalKind, Runbook } from '../runbook';

const refusals = {
  memory: {
    reason: tr(
      'While the old and the new TiKV run together, {subject} needs {needed} of memory and has {memory}. Their block caches take {caches}.',
    ),
    instead: tr(
      'First lower storage.block-cache.capacity to {cache} or less, as a change of its own, and raise it again afterwards. Or put the new stores on other machines.',
    ),
  },
  folder: {
    reason: tr('The old and the new TiKV on {subject} would both use {folder} as {key}.'),
    instead: tr('Give the new store another folder in its own config.'),
  },
} satisfies Record<string, RefusalKind>;

const unknownMemory = tr(
  'The old and the new TiKV run together on {machines}, and no file gives the memory. By default, each takes up to 75 % of it. Set hardware.tikv.memory in the plan file.',
);

const sharedSettings = 'server_configs > tikv';

/** The settings that can put a store's data outside its `data_dir`. */
const folderKeys = [
  'raftstore.raftdb-path',
  'rocksdb.wal-dir',
  'raftdb.wal-dir',
  'raft-engine.dir',
  'raft-engine.spill-dir',
  'rocksdb.titan.dirname',
];

/** Refuses a change in which two such stores do not fit their machine. An unknown size of the memory is a risk. */
export function checkSharedMachines(runbook: Runbook, { read }: Checker): void {
  const { added, removed } = runbook.difference;
  const pairs = removed
    .filter((old) => isTiKV(old) && old.host !== undefined && !runbook.start.dead.has(old.id))
    .flatMap((old) =>
      added.flatMap((now) => (isTiKV(now) && now.host?.value === old.host?.value ? { old, now } : [])),
    );
  const together = runbook.states.find(({ topology: { servers } }) =>
    pairs.some(({ old, now }) => servers.has(old.id) && servers.has(now.id)),
  );
  if (together === undefined) return;
  const state = withRunningSettings(runbook, together);
  const [shared] = pairs.flatMap(({ old, now }) =>
    folderKeys.flatMap((key) => {
      const [oldFolder, folder] = [old, now].map((store) =>
        settingIn(state, store, key)?.replaceAll('"', ''),
      );
      return folder?.startsWith('/') && folder === oldFolder ? { now, key, folder } : [];
    }),
  );
  if (shared !== undefined) {
    const { now, ...args } = shared;
    runbook.refuse(refusals.folder, now.host?.value ?? now.id, args, now.head);
  }
  const cluster = read(storedText(state), state.described.version);
  if (cluster === undefined) return;
  const newStoreOn = new Map(pairs.map(({ now }) => [now.host?.value, now]));
  const budgets = idleMemoryBudgets(cluster, runbook.sides.wanted.plan).filter(({ scope }) =>
    newStoreOn.has(scope),
  );
  const [excess] = worstExcesses(budgets);
  if (excess?.status === 'failed') {
    const { budget, bytes, availableBytes, cacheBytes } = excess;
    // All stores together should have no more cache than the old ones had, or than a single store has by default.
    const args = {
      cache: printBytes(
        Math.min(cacheBytes / 2, defaultCacheShare() * availableBytes) /
          budget.instances.filter(isTiKV).length,
        'binary',
      ),
      needed: printBytes(bytes, 'binary'),
      memory: printBytes(availableBytes, 'binary'),
      caches: printBytes(cacheBytes, 'binary'),
    };
    runbook.refuse(refusals.memory, budget.scope, args, newStoreOn.get(budget.scope)?.head);
  }
  const unsized = budgets.flatMap(({ scope, totalBytes }) => (totalBytes === null ? scope : []));
  if (unsized.length > 0) runbook.risks.push(message(unknownMemory, { machines: abbreviatedList(unsized) }));
}

function settingIn({ topology: { maps } }: ClusterState, { id }: Instance, key: string): string | undefined {
  return maps.get(`${id} > config`)?.get(key) ?? maps.get(sharedSettings)?.get(key);
}

/** Returns the state with the settings that are in force. Old stores do not restart for what only new ones inherit. */
function withRunningSettings({ difference, start }: Runbook, state: ClusterState): ClusterState {
  const edits = difference.inherited
    .filter(({ role }) => role === 'tikv')
    .flatMap(({ key }) => [
      { owner: sharedSettings, key, value: undefined },
      ...[...state.topology.servers.values()].filter(isTiKV).map((store) => ({
        owner: `${store.id} > config`,
        key,
        value: settingIn(difference.removed.includes(store) ? start : state, store, key),
      })),
    ]);
  return withTopologyEdits(state, edits);
}
