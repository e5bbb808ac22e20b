/** Finds the store or Region that the user asks about. */

import { majority } from '../../base/facts/majority';
import { nearest } from '../../base/findings/nearest';
import { message, tr } from '../../base/messages/message';
import type { Result } from '../../base/result';
import { refused } from '../../base/result';
import type { Key } from '../../engines/placement/model/key';
import type { Peer, PeerRole, Region } from '../../engines/placement/model/region';
import type { KeyRange } from '../../engines/placement/ranges';
import type { RuleSet } from '../../engines/placement/rules/rule-set';
import type { Description } from '../../model/description/describe';
import type { DescribedStore } from '../../model/description/stores';

const messages = {
  noStore: tr('No store “{name}”{near}. Available: {known}.'),
  near: tr(' (did you mean {near}?)'),
  noRegions: tr(
    'Region {id} is not in the saved pd-ctl output. Give --state DIR with the output of `pd-ctl region` and `pd-ctl store`, or describe it by its stores: --region "{example}".',
  ),
  notARegion: tr(
    '“{text}” is not a Region: give its ID, or its stores with a star after the leader’s, such as "{example}".',
  ),
  twice: tr('A Region has one peer on a store at the most: {store} is named twice.'),
  noRange: tr('No range has rules of the group “{group}”. Available: {known}.'),
};

/** The maximum number of store names in an error message. */
const maxListedStores = 12;

/** Finds a store by its address, such as `10.0.1.1:20160`, by PD's id, or by the address that PD lists for it. */
export function findStore({ stores }: Description, name: string): Result<DescribedStore> {
  // Beside real ids, a generated one could be taken for that of another store.
  const hasRealIds = stores.some(({ hasPdId }) => hasPdId);
  const store =
    stores.find(
      ({ node, store, hasPdId }) => node.id === name || (hasPdId === hasRealIds && String(store.id) === name),
    ) ?? stores.find(({ reported }) => reported?.address === name);
  if (store !== undefined) return { ok: true, result: store };
  const names = stores.map(({ node }) => node.id);
  const closestName = nearest(name, names);
  const hint = closestName === undefined ? '' : message(messages.near, { near: closestName });
  const listed = stores
    .slice(0, maxListedStores)
    .map(({ node, store, hasPdId }) => (hasPdId ? `${node.id} (${store.id})` : node.id));
  const known = listed.join(', ') + (names.length > maxListedStores ? ', …' : '');
  return { ok: false, problem: message(messages.noStore, { name, near: hint, known }) };
}

/**
 * Finds a Region of the dump by id, or builds one from a list of its stores, such as `1*,2+down,3+learner`. A star
 * marks the leader's store. A suffix such as `@pd` puts the Region into the key range of that rule group.
 */
export function findRegion(described: Description, text: string): Result<Region> {
  const trimmed = text.trim();
  if (!/^\d+$/.test(trimmed)) return parseRegion(described, trimmed);
  const region = described.regions?.find(Number(trimmed));
  if (region !== undefined) return { ok: true, result: region };
  return refused(messages.noRegions, { id: trimmed, example: exampleOf(described) });
}

function parseRegion(described: Description, text: string): Result<Region> {
  // Split the text into the list of stores and the rule group after `@`. A leading word `peers` is ignored.
  const [, list = '', group] = /^(?:peers\s+)?(.*?)(?:@([^@]+))?$/.exec(text) ?? [];
  const range = rangeOf(described, group);
  if (!range.ok) return range;
  const parsedPeers: ParsedPeer[] = [];
  for (const item of list.split(',')) {
    const parsed = parsePeer(described, item.trim(), parsedPeers.length + 1);
    if (parsed === undefined) return refused(messages.notARegion, { text, example: exampleOf(described) });
    if (!parsed.ok) return parsed;
    const { storeId } = parsed.result.peer;
    if (parsedPeers.some(({ peer }) => peer.storeId === storeId))
      return refused(messages.twice, { store: item.trim() });
    parsedPeers.push(parsed.result);
  }
  const peersWith = (suffix: string) =>
    parsedPeers.filter(({ suffixes }) => suffixes.includes(suffix)).map(({ peer }) => peer);
  return {
    ok: true,
    result: {
      id: 0,
      ...range.result,
      peers: parsedPeers.map(({ peer }) => peer),
      leader: peersWith('*')[0] ?? defaultLeader(parsedPeers),
      pendingPeers: peersWith('pending').map(({ id }) => id),
      downPeers: peersWith('down').map(({ id }) => ({ peerId: id, downSeconds: downSecondsOf(described) })),
      approximateSizeMib: described.view.config.regionLimits.splitSizeMib,
      approximateKeys: described.view.config.regionLimits.splitKeys,
    },
  };
}

interface ParsedPeer {
  readonly peer: Peer;
  /** The suffixes of the peer's text: `*` for the leader, and each word that follows a plus sign. */
  readonly suffixes: readonly string[];
}

/**
 * Parses one peer: an optional `store=`, then `ADDR:PORT` or an id, an optional star, and words such as `+down`.
 * Returns undefined if the text does not have this form.
 */
function parsePeer(described: Description, item: string, id: number): Result<ParsedPeer> | undefined {
  const [, name, star = '', words = ''] =
    /^(?:store=)?([^\s*+]+)(\*?)((?:\+(?:down|pending|learner|witness))*)$/.exec(item) ?? [];
  if (name === undefined) return undefined;
  const store = findStore(described, name);
  if (!store.ok) return store;
  const suffixes = [star, ...words.split('+')].filter((suffix) => suffix !== '');
  const role: PeerRole = suffixes.includes('learner') ? 'learner' : 'voter';
  const peer = { id, storeId: store.result.store.id, role, isWitness: suffixes.includes('witness') };
  return { ok: true, result: { peer, suffixes } };
}

/** Returns the default leader: the first voter that is up, or null if no majority of the voters is up. */
function defaultLeader(parsedPeers: readonly ParsedPeer[]): Peer | null {
  const voters = parsedPeers.filter(({ peer }) => peer.role === 'voter');
  const up = voters.filter(({ suffixes }) => !suffixes.includes('down'));
  return up.length >= majority(voters.length) ? (up[0]?.peer ?? null) : null;
}

/** Returns how many seconds a `+down` peer is assumed to have been down: PD's `max-store-down-time`. */
function downSecondsOf({ view }: Description): number {
  return view.config.schedule.maxStoreDownMs / 1000;
}

/** Returns the key range of a rule group. The default is the first range, whose rules apply to most Regions. */
function rangeOf({ rules }: Description, group: string | undefined): Result<KeyRange> {
  const ranges = ruleRanges(rules);
  const groupsOf = ({ startKey }: KeyRange) =>
    (rules?.list.find((range) => range.startKey === startKey)?.applied ?? []).map(({ groupId }) => groupId);
  const found = group === undefined ? ranges[0] : ranges.find((range) => groupsOf(range).includes(group));
  if (found !== undefined) return { ok: true, result: found };
  const known = [...new Set(ranges.flatMap(groupsOf))].join(', ');
  return refused(messages.noRange, { group: group ?? '', known });
}

/** Returns an example Region description with the first `max-replicas` TiKV stores. */
function exampleOf({ stores, view }: Description): string {
  const tikv = stores.filter(({ node }) => node.role === 'tikv');
  return tikv
    .slice(0, view.config.replication.maxReplicas)
    .map(({ node }, index) => `${node.id}${index === 0 ? '*' : ''}`)
    .join(',');
}

/** Returns one key range for each distinct set of placement rules, or the whole key space if rules are off. */
function ruleRanges(rules: RuleSet | undefined): readonly KeyRange[] {
  if (rules === undefined) return [{ startKey: '', endKey: '' }];
  const { list } = rules;
  const seen = new Set<string>();
  return list.flatMap(({ startKey, applied }, index) => {
    const key = JSON.stringify(applied.map(({ groupId, id }) => [groupId, id]));
    if (seen.has(key)) return [];
    seen.add(key);
    const endKey: Key = list[index + 1]?.startKey ?? '';
    return [{ startKey, endKey }];
  });
}
