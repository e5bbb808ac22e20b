/** Combines the dumps that were taken at one time into the running state of a cluster. */

import { present } from '../../../base/collections/present';
import type { Finding } from '../../../base/findings/finding';
import { newFinding } from '../../../base/findings/finding';
import type { RunningRegions, RunningState, RunningStore } from '../../cluster/running';
import type { Dump, DumpContents } from './dump';
import { dumpCommands, kindByName } from './kind';
import { mergeContents } from './merge';
import { dumpCode, messages } from './messages';

export interface ReadState {
  /** Undefined if none of the files is usable. */
  readonly state: RunningState | undefined;
  readonly findings: readonly Finding[];
}

type Of<K extends DumpContents['kind']> = DumpContents & { kind: K };

/**
 * Combines dumps. Settings merge field by field, and stores and members one by one. Of other kinds, the best dump is
 * used.
 */
export function stateOf(dumps: readonly Dump[]): ReadState {
  const findings: Finding[] = [];
  const first = new Map<string, Dump>();
  for (const dump of dumps.toSorted(bestFirst)) {
    const { contents } = dump;
    if (contents === undefined) continue;
    const before = first.get(contents.kind);
    if (before?.contents === undefined) {
      first.set(contents.kind, dump);
      continue;
    }
    const merged = mergeContents(before.contents, contents);
    if (merged !== undefined) first.set(contents.kind, { ...before, contents: merged.contents });
    // Rule groups may be dumped into one file each, so those files are not duplicates.
    if (merged === undefined ? contents.kind === 'rules-off' || isOneGroup(dump) : !merged.differ) continue;
    const template = merged === undefined ? messages.twice : messages.differ;
    findings.push(
      newFinding(dumpCode.wrongFile, 'warning', dump.place, template, { args: { other: before.path } }),
    );
  }
  const head = dumps.find(({ contents }) => contents !== undefined);
  if (head === undefined) return { state: undefined, findings };
  const get = <K extends DumpContents['kind']>(kind: K) => first.get(kind)?.contents as Of<K> | undefined;
  const stores = get('stores')?.stores;
  const regions = get('regions')?.regions;
  if (regions !== undefined) findings.push(...regionFindings(regions, stores));
  const state = present<RunningState>({
    place: (first.get('stores') ?? head).place,
    schedulerStores: {
      'evict-leader': get('evict-leader')?.storeIds,
      'grant-leader': get('grant-leader')?.storeIds,
    },
    pausedSchedulers: get('paused')?.names,
    rulesOff: first.get('rules-off')?.place,
    stores,
    config: get('config')?.config,
    members: (get('health') ?? get('members'))?.members,
    leader: get('members')?.members.find(({ isLeader }) => isLeader)?.name,
    regions: stores && regions,
  });
  return { state, findings };
}

/**
 * Sorts the file with the usual name first, and then the largest. `regions/check/down-peer` or `config/replicate` is
 * partial.
 */
function bestFirst(one: Dump, other: Dump): number {
  const isNamed = ({ path, contents }: Dump) => Number(kindByName(path) === contents?.kind);
  const size = ({ contents, place }: Dump) =>
    contents?.kind === 'regions' ? contents.regions.count : place.block.text.length;
  return isNamed(other) - isNamed(one) || size(other) - size(one);
}

function isOneGroup({ contents }: Dump): boolean {
  return contents?.kind === 'rules' && contents.root.kind === 'map';
}

/** Returns the dumps of rules that a better dump in the same folder replaces. */
export function replacedRuleDumps(dumps: readonly Dump[]): readonly Dump[] {
  const [best, ...others] = dumps.filter(({ contents }) => contents?.kind === 'rules').sort(bestFirst);
  return best === undefined || isOneGroup(best) ? [] : others;
}

/** Reports stores that have peers but are missing from `pd-ctl store`, which omits Tombstone stores. */
function regionFindings(regions: RunningRegions, stores: readonly RunningStore[] | undefined): Finding[] {
  if (stores === undefined) {
    return [newFinding(dumpCode.orphan, 'warning', regions.place, messages.needsStores)];
  }
  const known = new Set(stores.map(({ id }) => id));
  const peers = new Map<number, number>();
  for (const store of regions.stores) {
    if (!known.has(store)) peers.set(store, (peers.get(store) ?? 0) + 1);
  }
  const command = dumpCommands.stores;
  return [...peers].map(([store, count]) =>
    newFinding(dumpCode.orphan, 'warning', regions.place, messages.unknownStore, {
      args: { store, count, command },
    }),
  );
}
