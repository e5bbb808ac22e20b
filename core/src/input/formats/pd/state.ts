/** Combines the dumps that were taken at one time into the running state of a cluster. */

import { groupBy } from '../../../base/collections/maps';
import { present } from '../../../base/collections/present';
import type { Finding } from '../../../base/findings/finding';
import { newFinding } from '../../../base/findings/finding';
import type { RunningRegions, RunningState, RunningStore } from '../../cluster/running';
import type { Dump, DumpContents } from './dump';
import { dumpCommands, kindByName } from './kind';
import { mergeContents } from './merge';
import { dumpCode, messages } from './messages';

export interface ParsedState {
  /** Undefined if none of the files is usable. */
  readonly state: RunningState | undefined;
  readonly findings: readonly Finding[];
}

type ContentsOfKind<K extends DumpContents['kind']> = DumpContents & { kind: K };

/**
 * Combines dumps. Several dumps of the settings, the stores or the members' health are merged. For every other kind,
 * only the most complete dump is used.
 */
export function stateOf(dumps: readonly Dump[]): ParsedState {
  const findings: Finding[] = [];
  const dumpByKind = new Map<string, Dump>();
  for (const dump of dumps.toSorted(bestFirst)) {
    const { contents } = dump;
    if (contents === undefined) continue;
    const betterDump = dumpByKind.get(contents.kind);
    if (betterDump?.contents === undefined) {
      dumpByKind.set(contents.kind, dump);
      continue;
    }
    const merged = mergeContents(betterDump.contents, contents);
    if (merged !== undefined) dumpByKind.set(contents.kind, { ...betterDump, contents: merged.contents });
    // Each rule group may be dumped into its own file, so such files are not duplicates.
    const mayRepeat = contents.kind === 'rules-off' || isOneGroup(dump);
    const needsWarning = merged === undefined ? !mayRepeat : merged.differ;
    if (!needsWarning) continue;
    const template = merged === undefined ? messages.twice : messages.differ;
    findings.push(
      newFinding(dumpCode.wrongFile, 'warning', dump.place, template, { args: { other: betterDump.path } }),
    );
  }
  const firstUsableDump = dumps.find(({ contents }) => contents !== undefined);
  if (firstUsableDump === undefined) return { state: undefined, findings };
  const contentsOf = <K extends DumpContents['kind']>(kind: K) =>
    dumpByKind.get(kind)?.contents as ContentsOfKind<K> | undefined;
  const list = contentsOf('stores');
  const stores = list?.isFiltered ? undefined : list?.stores;
  const regions = contentsOf('regions')?.regions;
  if (regions !== undefined) findings.push(...regionFindings(regions, stores));
  const listed = contentsOf('members')?.members;
  const state = present<RunningState>({
    place: (dumpByKind.get('stores') ?? firstUsableDump).place,
    schedulerStores: {
      'evict-leader': contentsOf('evict-leader')?.storeIds,
      'grant-leader': contentsOf('grant-leader')?.storeIds,
    },
    balancerReports: {
      'balance-leader': contentsOf('balance-leader')?.report,
      'balance-region': contentsOf('balance-region')?.report,
    },
    schedulerNames: contentsOf('schedulers')?.names,
    pausedSchedulers: contentsOf('paused')?.names,
    rulesOff: dumpByKind.get('rules-off')?.place,
    stores,
    singleStores: list?.isFiltered ? list.stores : undefined,
    mergeNote: list?.mergeNote,
    config: contentsOf('config')?.config,
    members: (contentsOf('health') ?? contentsOf('members'))?.members,
    leader: listed?.find(({ isLeader }) => isLeader)?.name,
    // A copy for a proposal that moves the leaders has neither a leader nor priorities, and says nothing about them.
    priorities: listed?.some(({ isLeader, priority }) => isLeader || priority)
      ? new Map(listed.map(({ name, priority = 0 }) => [name, priority]))
      : undefined,
    // Keep the Regions only if there is a dump of the stores, because Regions name their stores only by id.
    regions: stores && regions,
  });
  return { state, findings };
}

/**
 * Sorts the most complete dump first. Files named after their kind come first, because others may hold a partial reply,
 * such as that of PD's API `regions/check/down-peer`. After that, larger dumps come first.
 */
function bestFirst(one: Dump, other: Dump): number {
  const nameScore = ({ path, contents }: Dump) => Number(kindByName(path) === contents?.kind);
  const size = ({ contents, place }: Dump) =>
    contents?.kind === 'regions' ? contents.regions.count : place.block.text.length;
  return nameScore(other) - nameScore(one) || size(other) - size(one);
}

/** Returns whether a dump holds the placement rules of a single group. */
function isOneGroup({ contents }: Dump): boolean {
  return contents?.kind === 'rules' && contents.root.kind === 'map';
}

/** Returns the dumps of one folder that are not used, each with the more complete dump of its kind. */
export function replacedDumps(dumps: readonly Dump[]): readonly { readonly dump: Dump; readonly by: Dump }[] {
  return [...groupBy(dumps.toSorted(bestFirst), ({ contents }) => contents?.kind).values()].flatMap(
    ([by, ...others]) =>
      others.flatMap((dump) =>
        by.contents && dump.contents && !isOneGroup(by) && !mergeContents(by.contents, dump.contents)
          ? { dump, by }
          : [],
      ),
  );
}

/** Reports stores that have peers but are missing from the dump of the stores. That dump omits Tombstone stores. */
function regionFindings(regions: RunningRegions, stores: readonly RunningStore[] | undefined): Finding[] {
  if (stores === undefined) {
    return [newFinding(dumpCode.orphan, 'warning', regions.place, messages.needsStores)];
  }
  const knownStoreIds = new Set(stores.map(({ id }) => id));
  const peerCountByUnknownStore = new Map<number, number>();
  for (const store of regions.stores) {
    if (!knownStoreIds.has(store))
      peerCountByUnknownStore.set(store, (peerCountByUnknownStore.get(store) ?? 0) + 1);
  }
  const command = dumpCommands.stores;
  return [...peerCountByUnknownStore].map(([store, count]) =>
    newFinding(dumpCode.orphan, 'warning', regions.place, messages.unknownStore, {
      args: { store, count, command },
    }),
  );
}
