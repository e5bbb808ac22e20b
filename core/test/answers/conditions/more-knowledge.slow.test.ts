/**
 * The law of saved state: it only adds knowledge. With saved stores that agree with the files, no known fact becomes
 * unknown, and no option disappears unless a saved figure rules it out.
 */

import { strict as assert } from 'node:assert';
import { readdirSync, readFileSync } from 'node:fs';
import { surviveFor } from '#core/commands/library/survive';
import { isMachineLevel, isZoneLevel } from '#core/input/cluster/level-names';
import type { InputFile } from '#core/workspace/files';
import { someOf } from '../../../../tools/mocha/runs';
import { zoned } from '../../cluster-of';
import { describedIn, today } from '../../commands/what-if/tried';
import { zoneKey } from '../../examples/kubectl-forms';
import { componentsFile, type Group, groupsFile, hostname } from '../../examples/pod-manifests';
import { size } from '../../lazy-size/library';

/** Returns what `pd-ctl store` would show of the cluster in these files. Pods take turns in the zones, each on its own Node. */
function savedStores(files: readonly InputFile[]): InputFile {
  const { stores, demand, hasUnnamedZones, data, isKubernetes } = describedIn(files);
  const { replication, kubernetes, kind } = demand.subject.cluster;
  const entries = stores.map(({ node, store }, at) => {
    const labels = new Map(store.labels.map(({ key, value }) => [key, value]));
    for (const level of isKubernetes ? replication.locationLabels.value : []) {
      const isOpen = hasUnnamedZones || !labels.has(level);
      if (isMachineLevel(level)) labels.set(level, `node-${at}.internal`);
      else if (isOpen) labels.set(level, isZoneLevel(level) ? `eu-west-1${'abc'[at % 3]}` : 'eu-west-1');
    }
    const pod = kind === 'operator-v2' ? node.id.replace(/[^-]*$/, `x${at}k7q2`) : node.id;
    const address = isKubernetes
      ? `${pod}.${node.id.replace(/[^-]*$/, 'peer')}.${kubernetes?.namespace ?? 'default'}.svc:20160`
      : node.id.replace(/:\d+$/, (port) => (node.role === 'tiflash' ? ':3930' : port));
    const inGiB = (bytes: number) => `${(bytes / 2 ** 30).toFixed(1)}GiB`;
    const figures = {
      capacity: inGiB(store.capacityBytes),
      available: inGiB(store.availableBytes),
      used_size: inGiB(store.usedBytes),
      region_count: Math.round(store.usedBytes / data.copyBytes),
    };
    return {
      store: {
        id: at + 1,
        address,
        state_name: 'Up',
        labels: [...labels].map(([key, value]) => ({ key, value })),
      },
      // The files must give a figure for the saved one to agree with it.
      status: store.capacityBytes > 0 && !data.isAssumed ? figures : {},
    };
  });
  return {
    path: 'state/store.json',
    text: JSON.stringify({ count: entries.length, stores: entries }),
    state: true,
  };
}

/** Returns the conditions of `survive` that are known, and the kinds of remedies that `size` offers. */
function knowledgeOf(files: readonly InputFile[]): string[] {
  const [survival, sizing] = [surviveFor('row', files, {}), size(files, { today })];
  assert.ok(survival.ok && sizing.ok);
  return [
    ...survival.result.outcome.conditions.flatMap(({ what, status }) =>
      status === 'unknown' ? [] : `the condition ${what}`,
    ),
    ...sizing.result.remedies.map(({ kind }) => `the remedy ${kind}`),
  ];
}

/** Returns true if the cluster needs as many TiKV without room for a repair, which rules out the remedy `objective`. */
function savesNoStoreWithoutRepair(files: readonly InputFile[]): boolean {
  const replacing = files.map((file) =>
    file.path === 'db.plan.yaml' ? { ...file, text: `${file.text}objectives: { repair: replace }\n` } : file,
  );
  const [kept, givenUp] = [files, replacing].map((some) => {
    const sizing = size(some, { today });
    return sizing.ok && sizing.result.needs.find(({ component }) => component === 'tikv')?.count.mid;
  });
  return files.some(({ path }) => path === 'db.plan.yaml') && kept === givenUp;
}

/** Asserts the law, and returns what is known without the saved stores. */
function assertNothingIsLost(files: readonly InputFile[], exceptions: readonly string[] = []): string[] {
  const saved = [...files, savedStores(files)];
  const { running } = describedIn(saved).demand.subject.cluster;
  assert.deepEqual(
    [running?.absent.size, running?.unlisted.size],
    [0, 0],
    'the saved stores are not those of the files',
  );
  const [before, after] = [knowledgeOf(files), knowledgeOf(saved)];
  assert.deepEqual(
    before
      .filter((fact) => ![...after, ...exceptions].includes(fact))
      .filter((fact) => fact !== 'the remedy objective' || !savesNoStoreWithoutRepair(saved)),
    [],
  );
  return before;
}

const byZone = { topologySpreadConstraints: [{ topologyKey: zoneKey }] };
const evenly = (zones: readonly string[]) => ({
  schedulePolicies: [
    {
      type: 'EvenlySpread',
      evenlySpread: { topologies: zones.map((zone) => ({ topology: { [zoneKey]: zone } })) },
    },
  ],
});
const overlayByZone = (kind: string) => ({
  spec: {
    topologySpreadConstraints: [
      {
        maxSkew: 1,
        topologyKey: zoneKey,
        whenUnsatisfiable: 'DoNotSchedule',
        labelSelector: { matchLabels: { 'pingcap.com/component': kind.toLowerCase() } },
      },
    ],
  },
});

function operator1(replicas: number, levels: readonly string[], spec: object, tikv: object = {}): InputFile {
  return componentsFile({ levels, ...spec, tikv: { replicas, requests: { storage: '1000Gi' }, ...tikv } });
}

function operator2(
  stores: number,
  levels: readonly string[],
  placed: (kind: string) => Partial<Group>,
): InputFile {
  const volumes = [{ name: 'data', mounts: [{ type: 'data' }], storage: '1000Gi' }];
  return groupsFile(
    [
      { kind: 'PD', replicas: 3, ...placed('PD') },
      { kind: 'TiKV', replicas: stores, pods: { volumes }, ...placed('TiKV') },
      { kind: 'TiDB', replicas: 2, ...placed('TiDB') },
    ],
    levels,
  );
}

const unspread = { topologySpreadConstraints: undefined };

// biome-ignore format: a table
const clusters: readonly (readonly [name: string, counts: readonly number[], file: (stores: number) => InputFile, isAtLanding?: true])[] = [
  ['TiUP in three zones', [3], (stores) => ({ path: 'db.yaml', text: zoned(3, stores / 3) })],
  ['Operator 1, spread by zone', [6, 7], (stores) => operator1(stores, [zoneKey, hostname], byZone), true],
  ['Operator 1, spread by zone, with short labels', [9], (stores) => operator1(stores, ['zone', 'host'], byZone)],
  ['Operator 1, with only TiKV spread by zone', [6], (stores) => operator1(stores, ['zone', 'host'], unspread, byZone)],
  ['Operator 1, spread by host', [5], (stores) => operator1(stores, ['host'], {})],
  ['Operator 1, not spread, with zone labels', [6], (stores) => operator1(stores, ['zone', 'host'], unspread)],
  ['Operator 1, without labels', [4], (stores) => operator1(stores, [], byZone)],
  ['Operator 2 in named zones', [3], (stores) => operator2(stores, ['zone', 'host'], () => ({ spec: evenly(['a', 'b', 'c']) }))],
  ['Operator 2, spread by zone', [6], (stores) => operator2(stores, [zoneKey, hostname], (kind) => ({ overlay: overlayByZone(kind) })), true],
  ['Operator 2, not spread', [5], (stores) => operator2(stores, ['host'], () => ({}))],
];

describe('saved stores that agree with the files lose no known fact and no option', () => {
  for (const [name, counts, file, isAtLanding] of clusters)
    for (const stores of counts)
      it(`of ${stores} stores under ${name}${isAtLanding ? '' : ' @all'}`, () => {
        // Disks that are 70 % full and grow by 40 % pass PD's limit of 80 % within the year.
        const disk = name.startsWith('TiUP') ? 'hardware: { tikv: { disk: 1000 GiB } }\n' : '';
        const text = `${disk}workload: { sizeOnDisk: ${700 * stores} GiB, growth: 40 % }\n`;
        // Without any spread, the files answer only for the loss of a Pod. The stores' labels raise the question to a Node
        // or a zone, of which nothing shows whether it has all PD or TiDB.
        const exceptions = name.includes('not spread') ? ['the condition pd', 'the condition tidb'] : [];
        const known = assertNothingIsLost([file(stores), { path: 'db.plan.yaml', text }], exceptions);
        assert.ok(known.includes('the remedy nodes'));
      });

  const isOfCluster = /^(?:topology|tidb-cluster|cluster|stores)(?:\.plan)?\.yaml$|^rules\.json$/;
  const samples = readdirSync('samples')
    .filter((name) => !name.includes('.'))
    .flatMap((sample) => {
      const names = readdirSync(`samples/${sample}`);
      const paths = names.filter((name) => isOfCluster.test(name));
      return paths.length > 0 && !names.includes('state') ? [{ sample, paths }] : [];
    });
  for (const { sample, paths } of someOf(samples, 4))
    it(`of the sample ${sample} @all`, () => {
      assertNothingIsLost(
        paths.map((path) => ({ path, text: readFileSync(`samples/${sample}/${path}`, 'utf8') })),
      );
    });
});
