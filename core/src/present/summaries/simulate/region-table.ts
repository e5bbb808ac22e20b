/** Lays out the example Regions of a simulation as a table. The terminal and the report both draw it. */

import { groupBy } from '../../../base/collections/maps';
import { remembered } from '../../../base/collections/remembered';
import { formatIn, type Language, render, type Template, tr } from '../../../base/messages/message';
import { paragraph } from '../../../base/messages/punctuation';
import { printShare } from '../../../base/units/print';
import { isDownState } from '../../../input/cluster/shown';
import { idsIn } from '../../../model/results/absences';
import { partName } from '../../../model/results/names';
import type { SimulateResult } from '../../../model/results/results';
import type {
  ExampleRegion,
  Fate,
  RegionLogEntry,
  RegionState,
} from '../../../model/results/simulation/course';
import type { Value } from '../../summary';

/** The shape and the name of each kind of replica. */
export const replicaMarks = {
  leader: { shape: '★', name: tr('leader') },
  follower: { shape: '●', name: tr('follower') },
  down: { shape: '✕', name: tr('down') },
  rebuilt: { shape: '+', name: tr('new replica') },
};
export type ReplicaMark = keyof typeof replicaMarks;

export const regionWords = {
  share: tr('Share of all Regions'),
  up: tr('Replicas up'),
  caption: tr('Each row shows one example Region.'),
  someStores: tr('Only their {shown} of the {count} stores are shown.'),
  crowded: tr('The last row is a part of those above.'),
  story: tr('One such Region, in one run'),
};

/** The name before an entry of a story. */
export const storySpeaker: Readonly<Record<RegionLogEntry['by'], string>> = {
  failure: '',
  raft: 'Raft',
  pd: 'PD',
};

const fateWords: Readonly<Record<Fate, Template>> = {
  'lost-all': tr('have no replica up'),
  'lost-majority': tr('lose the majority'),
  'lost-leader': tr('lose their leader'),
  'lost-follower': tr('lose a follower'),
  unaffected: tr('are unaffected'),
};
const crowdedWords = tr('end with {count} replicas in one {level}');
const allLost = tr('lose all replicas');

const serviceWords: Readonly<Record<RegionState['service'] | 'plain', Template>> = {
  plain: tr('{up} of {count}'),
  online: tr('{up} of {count}, online'),
  electing: tr('{up} of {count}, electing'),
  offline: tr('{up} of {count}, offline'),
  lost: tr('{up} of {count}, lost'),
};

/** A cluster with more stores shows only those of the examples. */
const maxStores = 12;

interface StoreColumn {
  /** The store's index in the result. */
  readonly index: number;
  readonly address: string;
  /** A name that is unique within the group. */
  readonly name: string;
  readonly isDown: boolean;
}

export interface RegionTable {
  /** The columns, which are the same at all times. `path` and `name` are empty for stores without a location. */
  readonly groups: readonly {
    readonly path: string;
    readonly name: string;
    readonly stores: readonly StoreColumn[];
  }[];
  /** One row for each example. */
  readonly rows: readonly {
    readonly share: string;
    readonly fate: string;
    readonly cells: readonly (ReplicaMark | undefined)[];
    readonly up: Value;
    /** True while the row's words describe a repair that has not reached its Region. */
    readonly isEarly: boolean;
  }[];
  readonly caption: string;
}

/** Returns true if the result has examples, and a TiKV fails in it. */
export function hasRegionTable({ examples = [] }: SimulateResult): boolean {
  return examples.some(({ fate }) => fate !== 'unaffected');
}

/** Returns the Regions of the table's rows. `kind` is the fate, or `crowded` for the Region that has a row of its own. */
export function shownExamples({
  examples = [],
  crowdedExample,
}: SimulateResult): (ExampleRegion & { readonly kind: Fate | 'crowded' })[] {
  return [
    ...examples.map((example) => ({ kind: example.fate, ...example })),
    ...(crowdedExample ? [{ kind: 'crowded' as const, ...crowdedExample }] : []),
  ];
}

/** Returns the table at `tMs`, in ms from the first event. */
export function regionTable(result: SimulateResult, tMs: number, language: Language): RegionTable {
  const format = formatIn(language);
  const { crowdedExample: crowded, absences } = result;
  const stateOf = ({ states }: ExampleRegion) => states.findLast((state) => state.tMs <= tMs) ?? states[0];
  const { groups: allGroups, tikvCount } = columnsOf(result);
  const failed = idsIn(absences, 'failed', tMs);
  const groups = allGroups.map((group) => ({
    ...group,
    stores: group.stores.map((store) => (failed.has(store.address) ? { ...store, isDown: true } : store)),
  }));
  const columns = groups.flatMap(({ stores }) => stores);
  const rows = shownExamples(result).flatMap((example) => {
    const state = stateOf(example);
    if (state === undefined) return [];
    const { stores, down, service } = state;
    const isLost = example.fate === 'lost-all' && example.states.some((one) => one.service === 'lost');
    const words = serviceWords[service === 'online' && down.length === 0 ? 'plain' : service];
    const status = ({ online: undefined, electing: 'warning', offline: 'failed', lost: 'failed' } as const)[
      service
    ];
    return {
      share: render(printShare(example.share), language),
      fate:
        crowded && example.kind === 'crowded'
          ? format(crowdedWords, { count: crowded.replicas, level: crowded.level })
          : format(isLost ? allLost : fateWords[example.fate]),
      cells: columns.map(({ address }) => markOf(address, state, example)),
      up: { text: format(words, { up: stores.length, count: stores.length + down.length }), status },
      isEarly: example.kind === 'crowded' && stores.every((store) => example.before.stores.includes(store)),
    };
  });
  const some =
    columns.length < tikvCount
      ? [format(regionWords.someStores, { shown: columns.length, count: tikvCount })]
      : [];
  const sentences = [format(regionWords.caption), ...(crowded ? [format(regionWords.crowded)] : []), ...some];
  return { groups, rows, caption: render(paragraph(sentences), language) };
}

function markOf(
  address: string,
  { leader, stores, down }: RegionState,
  { before }: ExampleRegion,
): ReplicaMark | undefined {
  if (address === leader) return 'leader';
  if (down.includes(address)) return 'down';
  if (!stores.includes(address)) return undefined;
  return before.stores.includes(address) ? 'follower' : 'rebuilt';
}

/** Returns a function that replaces the leading parts that all long names share, as in `…2.11` for `10.0.2.11`. */
function shortenerOf(names: readonly string[]): (name: string) => string {
  // A label that is only a number comes with its level, as in `host 30`, which a column has no room for.
  if (names.every((name) => /^\S+ \d+$/.test(name))) return (name) => name.replace(/^\S+ /, '');
  let prefix = names.some((name) => name.length > 7) ? (names[0]?.replace(/[^.-]*$/, '') ?? '') : '';
  while (names.some((name) => !name.startsWith(prefix))) prefix = prefix.replace(/[^.-]*.$/, '');
  return (name) => (prefix === '' ? name : `…${name.slice(prefix.length)}`);
}

/** Returns the table's stores by location, as they are before the failure. A timeline asks at each of its moments. */
const columnsOf = remembered((result: SimulateResult) => {
  const used = new Set(
    shownExamples(result).flatMap(({ states }) => states.flatMap(({ stores, down }) => [...stores, ...down])),
  );
  const tikv = result.stores.flatMap((store, index) => (store.role === 'tikv' ? { index, ...store } : []));
  const shown = tikv.length > maxStores ? tikv.filter(({ address }) => used.has(address)) : tikv;
  const shorten = shortenerOf(shown.map(({ address, name = address }) => name));
  const groups = [...groupBy(shown, ({ location = '' }) => location)].map(([path, stores]) => {
    const isOneMachine =
      path !== '' && new Set(stores.map(({ address }) => address.replace(/:\d+$/, ''))).size === 1;
    return {
      path,
      name: partName(path, { among: [] }),
      stores: stores.map(({ index, address, name = address, before }) => ({
        index,
        address,
        name: isOneMachine && name === address ? address.replace(/.*(?=:\d+$)/, '') : shorten(name),
        isDown: isDownState(before.state) && !result.failed.includes(address),
      })),
    };
  });
  return { groups, tikvCount: tikv.length };
});
