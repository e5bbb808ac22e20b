/**
 * Recorded states of a real PD, each given to `check`, `survive`, `simulate` and `why` as a folder for `--state`. What the
 * answers must say is worked out from the replies with `JSON.parse`. A state holds only what differs from `healthy`.
 */
import { isDeepStrictEqual } from 'node:util';
import { groupBy } from '#core/base/collections/maps';
import { check, simulate, survive, why } from '#core/index';
import { kindByName } from '#core/input/formats/pd/kind';
import { folderOf } from '#core/workspace/paths';
import type { CaseFile, CaseResult, Suite } from './suite';

export const pdStates: Suite = {
  kind: 'folder',
  endings: ['.json', '.yaml'],
  *run(files) {
    const topology = files.find(({ path }) => path === 'topology.yaml');
    if (topology === undefined) throw new Error('there is no topology.yaml');
    const folders = groupBy(files, ({ path }) => folderOf(path));
    for (const [folder, own] of folders) {
      // Other folders hold single requests, not a state.
      if (own.every(({ path }) => kindByName(path) === undefined)) continue;
      const dumps = completed(own, folders.get(folder.replace(/[^/]*$/, 'healthy')) ?? []);
      for (const [name, got, expected] of comparisons(topology, dumps))
        yield resultOf(`${folder}: ${name}`, got, expected);
    }
  },
};

/** With the dumps of the healthy cluster that it lacks. Regions fit only the stores that were dumped with them. */
function completed(own: readonly CaseFile[], healthy: readonly CaseFile[]): CaseFile[] {
  const kinds = new Set(own.map(({ path }) => kindByName(path)));
  if (kinds.has('stores')) kinds.add('regions');
  return [
    ...own,
    ...healthy.filter(({ path }) => kindByName(path) !== undefined && !kinds.has(kindByName(path))),
  ];
}

function resultOf(id: string, got: unknown, expected: unknown): CaseResult {
  if (isDeepStrictEqual(got, expected)) return { id, ok: true };
  return { id, ok: false, expected: JSON.stringify(expected), got: JSON.stringify(got) };
}

interface Store {
  readonly store: {
    readonly id: number;
    readonly address: string;
    readonly state_name: string;
    readonly labels: readonly { readonly key: string; readonly value: string }[];
  };
  readonly status: { readonly capacity: string; readonly available: string };
}

interface Replies {
  readonly stores?: { readonly stores: readonly Store[] };
  readonly regions?: {
    readonly regions: readonly { readonly peers: readonly { readonly store_id: number }[] }[];
  };
  readonly health?: readonly { readonly name: string; readonly health: boolean }[];
  readonly paused?: readonly string[];
  readonly 'evict-leader'?: { readonly 'store-id-ranges': object };
}

type Files = Parameters<typeof check>[0];
type Comparison = readonly [name: string, got: unknown, expected: unknown];

function* comparisons(topology: CaseFile, dumps: readonly CaseFile[]): Iterable<Comparison> {
  const files = [
    topology,
    ...dumps.map(({ path, text }) => ({ path: path.replace(/.*\//, 'state/'), text, state: true as const })),
  ];
  const named = dumps.filter(
    ({ path, text }) => kindByName(path) !== undefined && !text.includes('ErrPlacementDisabled'),
  );
  const isJson = ({ text }: CaseFile) => /^(?:\{|\[\s)/.test(text);
  // Of two lists of stores the longer has the Tombstones.
  const parsed = named.filter(isJson).sort((a, b) => a.text.length - b.text.length);
  const replies: Replies = Object.fromEntries(
    parsed.map(({ path, text }) => [kindByName(path), JSON.parse(text)]),
  );
  const stores = replies.stores?.stores ?? [];
  const isUsable = named.every(isJson) && stores.some(({ status }) => status.capacity !== '0B');
  const answers = [survive(files), simulate(files, { fail: 'zone=z1' }), why(files)] as const;
  yield ['answered or refused', answers.map(({ ok }) => ok), [isUsable, isUsable, isUsable]];
  yield* ofCheck(files, topology, isUsable ? replies : undefined);
  const [survived, simulated, explained] = answers;
  if (!survived.ok || !simulated.ok || !explained.ok) return;

  const present = stores.filter(({ store }) => store.state_name !== 'Tombstone');
  yield ['survive counts the stores', survived.result.stores, present.length];
  const regions = replies.regions?.regions;
  if (regions !== undefined) {
    const left = present.filter(
      ({ store }) => store.state_name !== 'Down' && store.labels.every(({ value }) => value !== 'z1'),
    );
    const ids = new Set(left.map(({ store }) => store.id));
    const stopped = regions.filter(
      ({ peers }) => 2 * peers.filter((peer) => ids.has(peer.store_id)).length <= peers.length,
    );
    const failure = survived.result.levels
      .flatMap(({ failures }) => failures)
      .find(({ domains }) => domains.join() === 'zone=z1');
    const share = percent(stopped.length / regions.length);
    yield ['survive counts the Regions without a quorum', percent(failure?.unavailable), share];
    yield ['simulate ends with as many', percent(simulated.result.unavailable.at(-1)?.share), share];
    yield ['why counts the Regions', explained.result.overall?.regions?.count, regions.length];
  }

  const fills = present
    .filter(({ store }) => store.state_name !== 'Down')
    .map(({ status }) => 1 - bytes(status.available) / bytes(status.capacity));
  const disks = simulated.result.load.find(({ resource }) => resource === 'disk-space');
  yield ['simulate starts from the fullest disk', percent(disks?.before), percent(Math.max(...fills))];

  const alive = replies.health?.filter(({ health }) => health) ?? [];
  if (alive[0] !== undefined) {
    const played = simulate(files, { fail: `pd=${alive[0].name}` });
    const hasMajority = 2 * (alive.length - 1) > (replies.health?.length ?? 0);
    yield ['simulate counts the living PD members', played.ok && played.result.verdict.ok, hasMajority];
  }

  const { obstacles = [], schedulers = [] } = explained.result.overall ?? {};
  const paused = obstacles.flatMap((obstacle) =>
    obstacle.code === 'scheduler-paused' ? [obstacle.scheduler] : [],
  );
  yield ['why names the paused schedulers', paused, replies.paused ?? []];
  const evictedIds = Object.keys(replies['evict-leader']?.['store-id-ranges'] ?? {}).map(Number);
  const sentence = schedulers.find(({ name }) => name === 'evict-leader')?.sentence ?? '';
  yield [
    'why names the evicted stores',
    addresses(stores, ({ address }) => sentence.includes(address)),
    addresses(stores, ({ id }) => evictedIds.includes(id)),
  ];
}

/** Without `replies` the dumps are errors. */
function* ofCheck(files: Files, topology: CaseFile, replies: Replies | undefined): Iterable<Comparison> {
  const checked = check(files);
  const findings = checked.ok ? checked.result.files.flatMap((file) => file.findings) : [];
  const withCode = (name: string) => findings.filter(({ code }) => code === `state/${name}`);
  const named = (name: string) =>
    withCode(name)
      .flatMap(({ message }) => /[\d.]+:\d+/.exec(message) ?? [])
      .sort();
  yield ['check reports errors as such', withCode('broken-dump').length > 0, replies === undefined];
  if (replies === undefined) return;
  const stores = replies.stores?.stores ?? [];
  yield [
    'check names the stores that are not Up',
    named('store-not-up'),
    addresses(stores, (store) => store.state_name !== 'Up'),
  ];
  const written = topology.text.slice(topology.text.indexOf('tikv_servers')).match(/^- host: /gm) ?? [];
  yield [
    'check counts the stores that PD lacks',
    named('drift-store-missing').length,
    written.length - stores.length,
  ];
  yield [
    'check counts the dead members',
    named('member-down').length,
    replies.health?.filter(({ health }) => !health).length ?? 0,
  ];
}

function addresses(stores: readonly Store[], wanted: (store: Store['store']) => boolean): string[] {
  return stores.flatMap(({ store }) => (wanted(store) ? [store.address] : [])).sort();
}

function percent(share = Number.NaN): number {
  return Math.round(share * 100);
}

/** `500GiB`. */
function bytes(size: string): number {
  return Number.parseFloat(size) * 1024 ** ('KMGT'.indexOf(size.at(-3) ?? '') + 1);
}
