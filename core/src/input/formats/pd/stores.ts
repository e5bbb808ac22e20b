/** Reads the stores from the output of `pd-ctl store`. */

import { repeats } from '../../../base/collections/maps';
import { present } from '../../../base/collections/present';
import { atLeast } from '../../../base/facts/versions';
import type { Finding } from '../../../base/findings/finding';
import { newFinding } from '../../../base/findings/finding';
import { message } from '../../../base/messages/message';
import type { MapNode, ScalarNode, YamlNode } from '../../../base/text/tree/node';
import {
  asMap,
  asScalar,
  asSequence,
  find,
  firstToken,
  mapAt,
  scalarAt,
  textAt,
} from '../../../base/text/tree/walk';
import { parseReadableSize } from '../../../base/units/bytes';
import type { StoreLifeStage } from '../../../engines/placement/model/store';
import type { Label } from '../../cluster/label';
import type { RunningStore, RunningStoreState } from '../../cluster/running';
import type { Sourced } from '../../cluster/source';
import { dumpCommands } from './kind';
import { dumpCode, messages } from './messages';
import { nodeStates, readStatus } from './store-status';

export interface ReadStores {
  readonly stores: readonly RunningStore[];
  readonly findings: readonly Finding[];
}

export function readStores(root: MapNode): ReadStores {
  const findings: Finding[] = [];
  const list = asSequence(find(root, 'stores')?.value);
  const items = list?.items ?? [];
  const byId = new Map<number, RunningStore>();
  for (const item of items) {
    const store = readStore(asMap(item), item, findings);
    if (store === undefined) continue;
    if (byId.has(store.id)) {
      findings.push(
        newFinding(dumpCode.duplicate, 'warning', store.at, messages.sameStore, { args: { id: store.id } }),
      );
    }
    byId.set(store.id, store);
  }
  const listPlace = find(root, 'stores')?.key ?? root;
  if (items.length === 0) findings.push(newFinding(dumpCode.empty, 'warning', listPlace, messages.emptyList));
  else findings.push(...countFindings(root, items.length));
  const stores = withOmittedZeros([...byId.values()]);
  // If no store has reported to this PD leader, the states say nothing about the stores, so the dump is rejected.
  if (
    stores.some(({ state }) => state === 'Disconnected' || state === 'Down') &&
    stores.every(hasNotReported)
  ) {
    const args = { command: dumpCommands.stores };
    return {
      stores: [],
      findings: [newFinding(dumpCode.broken, 'error', listPlace, messages.noReports, { args })],
    };
  }
  return { stores, findings: [...findings, ...duplicateAddressFindings(stores)] };
}

/**
 * Restores the zeros that PD omitted before v4 (`omitempty` in server/api/store.go of tikv/pd). A figure counts as
 * omitted only if another store of the list has it.
 */
function withOmittedZeros(stores: readonly RunningStore[]): readonly RunningStore[] {
  if (!stores.some(({ version }) => version && !atLeast(version, 'v4.0.0'))) return stores;
  const zerosOf = <T>(items: readonly T[], keys: readonly (keyof T)[]) =>
    Object.fromEntries(keys.filter((key) => items.some((item) => item[key])).map((key) => [key, 0]));
  const counts = zerosOf(stores, ['leaders', 'regions']);
  const details = zerosOf(
    stores.map(({ status }) => status),
    ['leaderSizeMib', 'regionSizeMib', 'leaderWeight', 'regionWeight'],
  );
  return stores.map((store) => ({ ...counts, ...store, status: { ...details, ...store.status } }));
}

/** Returns whether an address has TiFlash's default port. Without labels, nothing else tells TiFlash from TiKV. */
export function hasTiflashPort(address: string): boolean {
  return address.endsWith(':3930');
}

/** Returns whether a store has not reported yet. A new PD leader shows sizes of zero until the store's first heartbeat. */
export function hasNotReported({ state, capacityBytes, availableBytes }: RunningStore): boolean {
  return state !== 'Up' && capacityBytes === undefined && availableBytes?.value === 0;
}

/** Reports a `count` that differs from the number of listed stores. */
function countFindings(root: MapNode, listedCount: number): Finding[] {
  const count = scalarAt(root, 'count');
  if (count === undefined || Number(count.text) === listedCount) return [];
  const args = { count: count.text, found: listedCount, command: dumpCommands.stores };
  return [newFinding(dumpCode.count, 'warning', count, messages.countMismatch, { args })];
}

function duplicateAddressFindings(stores: readonly RunningStore[]): Finding[] {
  const liveStores = stores.filter(({ state }) => state !== 'Tombstone');
  return repeats(liveStores, ({ address }) => address).map(({ first, again }) => {
    const args = { one: first.id, other: again.id, address: again.address };
    const related = [{ at: first.at, message: message(messages.firstStore, { id: first.id }) }];
    return newFinding(dumpCode.address, 'error', again.at, messages.sameAddress, { args, related });
  });
}

/** Reads one item of the list, and appends its faults to `findings`. `item` is undefined if `itemNode` is not a map. */
function readStore(
  item: MapNode | undefined,
  itemNode: YamlNode,
  findings: Finding[],
): RunningStore | undefined {
  const meta = mapAt(item, 'store');
  const status = mapAt(item, 'status');
  const id = Number(textAt(meta, 'id'));
  const address = scalarAt(meta, 'address');
  if (!Number.isSafeInteger(id) || address === undefined || address.text === '') {
    const missingField = address === undefined || address.text === '' ? 'address' : 'id';
    findings.push(
      newFinding(dumpCode.value, 'warning', firstToken(itemNode), messages.missingField, {
        args: { what: missingField },
      }),
    );
    return undefined;
  }
  const size = (key: string) => sizeOf(scalarAt(status, key), findings);
  const [capacity, available, used] = [size('capacity'), size('available'), size('used_size')];
  const labels = readLabels(find(meta, 'labels')?.value);
  return present<RunningStore>({
    id,
    address: address.text,
    isTiFlash:
      labels?.some(({ key, value }) => key === 'engine' && /^tiflash/.test(value)) ??
      hasTiflashPort(address.text),
    ...stateOf(meta, address, findings),
    labels,
    version: textAt(meta, 'version'),
    capacityBytes: capacity?.value === 0 ? undefined : capacity,
    availableBytes: available,
    usedBytes: used,
    leaders: countOf(find(status, 'leader_count')?.value),
    regions: countOf(find(status, 'region_count')?.value),
    status: readStatus(meta, status),
    at: address,
  });
}

function countOf(node: YamlNode | undefined): number | undefined {
  const count = Number(asScalar(node)?.text);
  return Number.isSafeInteger(count) ? count : undefined;
}

/** Reads a size such as `1.5TiB`. A bare number is in bytes. */
function sizeOf(scalar: ScalarNode | undefined, findings: Finding[]): Sourced<number> | undefined {
  if (scalar === undefined || scalar.text === 'null') return undefined;
  const value = parseReadableSize(scalar.text);
  if (value !== undefined) return { value, origin: 'state', at: scalar };
  const args = { text: scalar.text, what: message(messages.size) };
  findings.push(newFinding(dumpCode.value, 'warning', scalar, messages.badValue, { args }));
  return undefined;
}

/**
 * Reads labels from a list of `{key, value}`, as PD writes them, or from a map. PD omits an empty list. An import
 * writes `unknown` for labels that it did not see.
 */
function readLabels(node: YamlNode | undefined): Label[] | undefined {
  if (asScalar(node)?.text === 'unknown') return undefined;
  const pairs = asMap(node)?.pairs.map(({ key, value }) => [key, asScalar(value)] as const);
  const items = asSequence(node)?.items.map((item) => {
    const map = asMap(item);
    return [scalarAt(map, 'key'), scalarAt(map, 'value')] as const;
  });
  return (pairs ?? items ?? []).flatMap(([key, value]): Label[] => {
    if (key === undefined || value === undefined) return [];
    const place = { keyAt: key, valueAt: value };
    return [{ key: key.text, value: value.text, ...place, notString: false, where: 'state' }];
  });
}

/** The states by their lower-case name. */
const stateByName: Readonly<Record<string, RunningStoreState>> = {
  up: 'Up',
  offline: 'Offline',
  tombstone: 'Tombstone',
  disconnected: 'Disconnected',
  down: 'Down',
};
/** The states by their number, which some versions of PD print instead of the name. */
const stateByNumber: readonly RunningStoreState[] = ['Up', 'Offline', 'Tombstone'];
/** The states by PD's newer field `node_state`. */
const stateByNodeState: Readonly<Record<StoreLifeStage, RunningStoreState>> = {
  Preparing: 'Up',
  Serving: 'Up',
  Removing: 'Offline',
  Removed: 'Tombstone',
};

/**
 * Returns a store's state and its place, from the first field that can be read. Only `state_name` tells a live store
 * from a dead one, so an Up from anywhere else is reported, and gives no state.
 */
function stateOf(
  meta: MapNode | undefined,
  address: ScalarNode,
  findings: Finding[],
): Pick<RunningStore, 'state' | 'stateAt'> {
  for (const key of ['state_name', 'state', 'node_state_name', 'node_state']) {
    const scalar = scalarAt(meta, key);
    if (scalar === undefined) continue;
    const text = scalar.text.toLowerCase();
    const nodeState = nodeStates[text];
    const state = key.startsWith('node')
      ? nodeState && stateByNodeState[nodeState]
      : (stateByName[text] ?? stateByNumber[Number(text)]);
    if (state === undefined) continue;
    if (state === 'Up' && (key !== 'state_name' || text !== 'up')) break;
    return { state, stateAt: scalar };
  }
  const args = { key: 'state_name', address: address.text, command: dumpCommands.stores };
  const at = scalarAt(meta, 'state_name') ?? address;
  findings.push(newFinding(dumpCode.value, 'warning', at, messages.unknownState, { args }));
  return { stateAt: address };
}
