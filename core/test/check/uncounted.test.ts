import { strict as assert } from 'node:assert';
import { once } from '#core/base/collections/remembered';
import { overviewFor } from '#core/commands';
import { compare, type InputFile, maintenance, network, overview, simulate, survive } from '#core/index';
import { configComponents, configKeys } from '#core/input/schemas/config/catalogue';
import { effectRows, ratedEffect } from '#core/input/schemas/effects/table';
import { schemaOf, schemaRow } from '#core/input/schemas/operator/schema';
import { global, resourceControl } from '#core/input/schemas/tiup/map-sections';
import { serverSections } from '#core/input/schemas/tiup/topology';
import { systemVariables } from '#core/input/schemas/variables/catalogue';
import {
  allClustersSummary,
  composeScreen,
  oneClusterSummary,
  overviewSummary,
  surviveSummary,
} from '#core/present';
import { catalogue } from '#core/rules/catalogue';
import { lostStore, planOf, type Settings, sqlOf, topologyOf, usualFacts } from '../answers/facts/cluster';
import { resultOf } from '../commands/standings/imports';
import { size } from '../lazy-size/library';

function filesWith(settings: Settings): InputFile[] {
  return [
    { path: 'a.yaml', text: topologyOf(undefined, undefined, settings) },
    { path: 'a.plan.yaml', text: planOf({ ...usualFacts, 'observed.regions': 120 }, undefined) },
    ...(sqlOf(settings) ? [{ path: 'variables.sql', text: sqlOf(settings) }] : []),
  ];
}

const commands = {
  size: (files: InputFile[]) => resultOf(size(files)),
  survive: (files: InputFile[]) => resultOf(survive(files)),
  network: (files: InputFile[]) => resultOf(network(files)),
  simulate: (files: InputFile[]) => resultOf(simulate(files, { fail: lostStore, untilMs: 60_000 })),
  maintenance: (files: InputFile[]) => resultOf(maintenance(files, { stop: [lostStore] })),
};

type Naming = 'worse' | 'listed' | 'silent';

function namingIn(command: keyof typeof commands, files: InputFile[], key: string): Naming {
  const value = commands[command](files).uncounted?.find((one) => one.key.endsWith(key));
  return value === undefined ? 'silent' : value.isWorse ? 'worse' : 'listed';
}

describe('the table of what the keys bear on', () => {
  const fieldsOf = (row: number | undefined) => (row === undefined ? {} : (schemaRow(row)?.fields ?? {}));
  const specOf = (apiVersion: string, kind: string) => fieldsOf(schemaOf(apiVersion, kind)?.fields?.spec);
  const operatorFields = () => {
    const v1 = specOf('pingcap.com/v1alpha1', 'TidbCluster');
    const groups = ['PD', 'TiKV', 'TiDB', 'TiFlash', 'TiCDC', 'TiProxy'].map((name) =>
      specOf('core.pingcap.com/v1alpha1', `${name}Group`),
    );
    return [
      v1,
      ...['pd', 'tikv', 'tidb', 'tiflash', 'ticdc', 'tiproxy'].map((name) => fieldsOf(v1[name])),
      ...groups.flatMap((spec) => [spec, fieldsOf(fieldsOf(spec.template).spec)]),
    ].flatMap(Object.keys);
  };
  const tiupFields = () => [
    ...[...serverSections, global].flatMap(({ fields }) => fields.map(({ name }) => name)),
    ...resourceControl.map(({ name }) => `resource_control.${name}`),
  ];
  for (const [owner, keys] of [
    ...configComponents.map(
      (one) => [one, () => [...configKeys(one).values()].map(({ key }) => key)] as const,
    ),
    ['variable', () => systemVariables().map(({ name }) => name)],
    ['tiup', () => tiupFields().filter((name) => name !== 'resource_control')],
    ['operator', operatorFields],
  ] as const)
    it(`rates every key of ${owner}`, () => {
      assert.ok(keys().length > 30);
      assert.deepEqual([...new Set(keys().filter((key) => ratedEffect(owner, key) === undefined))], []);
    });

  it('names only rules that exist', () => {
    const codes = Object.values(effectRows).flatMap((rows) => rows().flatMap(([, { rules = [] }]) => rules));
    assert.deepEqual(
      codes.filter((code) => !catalogue.some((rule) => rule.code === code)),
      [],
    );
  });
});

describe('a stated value that no model counts', () => {
  // The machines have 16 cores, and the defaults are those of the manual for v8.5.
  const rows: readonly (readonly [string, unknown, keyof typeof commands, Naming])[] = [
    ['tikv raftstore.store-pool-size', 1, 'size', 'worse'],
    ['tikv raftstore.store-pool-size', 2, 'size', 'silent'],
    ['tikv raftstore.store-pool-size', 4, 'size', 'listed'],
    ['tikv raftstore.store-pool-size', 1, 'survive', 'silent'],
    ['tikv raftstore.store-pool-size', 'many', 'size', 'silent'],
    ['tikv readpool.unified.max-thread-count', 2, 'size', 'worse'],
    ['tikv readpool.unified.max-thread-count', 10, 'size', 'listed'],
    ['tikv readpool.unified.max-thread-count', 12, 'size', 'silent'],
    ['tikv readpool.storage.use-unified-pool', true, 'size', 'silent'],
    ['tikv readpool.storage.use-unified-pool', false, 'size', 'listed'],
    ['tikv quota.foreground-write-bandwidth', '512KiB', 'size', 'worse'],
    ['tikv quota.foreground-write-bandwidth', '0MB', 'size', 'silent'],
    ['tikv rocksdb.max-total-wal-size', '4096MB', 'size', 'silent'],
    ['tikv rocksdb.wal-recovery-mode', 'point-in-time', 'survive', 'silent'],
    ['tikv log.level', 'debug', 'size', 'worse'],
    ['tikv log.level', 'warn', 'size', 'listed'],
    ['tikv log.format', 'json', 'size', 'silent'],
    ['tikv storage.block-cache.capacity', '8GiB', 'size', 'silent'],
    // The elections count it, and the CPU does not.
    ['tikv raftstore.hibernate-regions', false, 'size', 'worse'],
    ['tikv raftstore.hibernate-regions', false, 'simulate', 'silent'],
    ['tikv raftstore.prevote', false, 'simulate', 'worse'],
    ['tikv raftstore.prevote', false, 'maintenance', 'worse'],
    // Above 20 s, a finding says what it does.
    ['tikv raftstore.pd-store-heartbeat-tick-interval', '15s', 'survive', 'worse'],
    ['tikv raftstore.pd-store-heartbeat-tick-interval', '60s', 'survive', 'silent'],
    ['tikv pessimistic-txn.pipelined', false, 'network', 'worse'],
    // TiDB v8.5 no longer has this key.
    ['tidb mem-quota-query', 2 ** 34, 'size', 'silent'],
    ['tidb instance.tidb_enable_ddl', false, 'survive', 'worse'],
    ['tiflash profiles.default.max_threads', 4, 'size', 'worse'],
    ['tiflash-learner raftstore.raft-base-tick-interval', '2s', 'survive', 'listed'],
    ['cdc capture-session-ttl', 60, 'survive', 'worse'],
    ['cdc_servers gc-ttl', 604_800, 'size', 'worse'],
    ['cdc_servers gc-ttl', 86_400, 'size', 'silent'],
    ['variable tidb_mem_quota_query', 0, 'size', 'worse'],
    ['variable tidb_mem_quota_query', 2 ** 29, 'size', 'listed'],
    ['variable tidb_enable_async_commit', 'off', 'network', 'worse'],
    ['variable tidb_enable_async_commit', 1, 'network', 'silent'],
    ['variable tidb_super_read_only', 'ON', 'survive', 'worse'],
    ['variable time_zone', 'UTC', 'size', 'silent'],
    ['variable sync_binlog', 0, 'size', 'silent'],
    ['variable tidb_of_a_later_release', 7, 'survive', 'listed'],
  ];
  for (const [name, value, command, naming] of rows)
    it(`${name} = ${value} is ${naming} in ${command}`, () => {
      assert.equal(namingIn(command, filesWith({ [name]: value }), name.split(' ')[1] ?? ''), naming);
    });

  it('counts the value in force, and not a shared one that every server overrides', () => {
    const [topology, ...others] = filesWith({ 'tikv raftstore.prevote': false });
    const overridden = (count: number) => {
      let left = count;
      const text = topology?.text.replace(/(?<!learner_)config:\n( +)server\.labels/g, (all, pad) =>
        left-- > 0 ? `config:\n${pad}raftstore.prevote: true\n${pad}server.labels` : all,
      );
      return namingIn('survive', [{ path: 'a.yaml', text: text ?? '' }, ...others], 'prevote');
    };
    assert.deepEqual([overridden(5), overridden(6)], ['worse', 'silent']);
  });

  it('changes no mark, and gives a first screen one statement only if it is worse', () => {
    const screenOf = (settings: Settings) => {
      const result = commands.survive(filesWith(settings));
      const { assumed } = composeScreen(surviveSummary(result, { language: 'en' }), 'en', 'first');
      return {
        outcome: result.outcome,
        texts: assumed.filter(({ id }) => id === 'uncounted').map(({ text }) => text),
      };
    };
    const mild = { 'tidb graceful-wait-before-shutdown': 30 };
    const harmful = screenOf({ ...mild, 'tikv raftstore.prevote': false, 'cdc capture-session-ttl': 60 });
    const usual = screenOf({});
    assert.deepEqual(screenOf(mild), usual);
    assert.deepEqual(harmful.outcome, usual.outcome);
    assert.equal(harmful.texts.length, 1);
    assert.match(harmful.texts[0] ?? '', /prevote` is false instead of true.*`capture-session-ttl`/);
    assert.doesNotMatch(harmful.texts[0] ?? '', /graceful/);
  });
});

describe('an overview', () => {
  const options = { language: 'en' } as const;
  const usualOutcome = once(() => resultOf(overview(filesWith({}))).outcome);
  const inFolder = (folder: string, settings: Settings) =>
    filesWith(settings).map(({ path, text }) => ({ path: `${folder}/${path}`, text }));
  for (const [name, value, tier = ''] of [
    ['variable tidb_super_read_only', 'ON'],
    ['tikv raftstore.store-pool-size', 1, ' @all'],
    // It bears on both `survive` and `size`.
    ['pd quota-backend-bytes', '1GiB', ' @all'],
  ] as const)
    it(`names ${name} = ${value} once on each of its screens, and keeps its mark${tier}`, () => {
      const files = filesWith({ [name]: value });
      const { result, only } = resultOf(overviewFor(files, {}, { showsOnly: true }));
      assert.ok(only);
      const both = resultOf(overview([...inFolder('one', { [name]: value }), ...inFolder('other', {})]));
      const ofCommands = [commands.survive, commands.size].flatMap((ask) => ask(files).uncounted ?? []);
      assert.deepEqual(result.clusters[0]?.uncounted, ofCommands.slice(0, 1));
      assert.deepEqual(result.outcome, usualOutcome());
      for (const summary of [
        oneClusterSummary(result, only, options),
        overviewSummary(only, 'en'),
        allClustersSummary(both, options),
      ]) {
        const { assumed, todo } = composeScreen(summary, 'en', 'first');
        const naming = [...assumed, ...todo].filter(({ text }) => text.includes(name.split(' ')[1] ?? ''));
        assert.equal(naming.length, 1);
      }
    });
});

describe('the fields of a manifest', () => {
  const manifest = (spec: string, tikv: string) =>
    `apiVersion: pingcap.com/v1alpha1\nkind: TidbCluster\nmetadata: { name: a }\nspec:\n  version: v8.5.0\n  ${spec}\n  pd: { replicas: 3, requests: { storage: 20Gi }, config: {} }\n  tidb: { replicas: 2, config: {} }\n  tikv:\n    replicas: 3\n    requests: { storage: 500Gi }\n    ${tikv}\n`;
  for (const [spec, tikv, keys] of [
    ['', 'maxFailoverCount: 0', ['spec.tikv.maxFailoverCount']],
    ['', 'maxFailoverCount: 3', []],
    ['', 'evictLeaderTimeout: 25h', []],
    ['enablePVReclaim: true', '', ['spec.enablePVReclaim']],
    ['timezone: UTC', 'config: "[raftstore]\\nprevote = false"', ['raftstore.prevote']],
    // Findings report these.
    ['paused: true', '', []],
    ['pvReclaimPolicy: Delete', '', []],
  ] as const)
    it(`${spec} ${tikv} names ${keys.join() || 'nothing'}`, () => {
      const { uncounted } = commands.survive([{ path: 'a.yaml', text: manifest(spec, tikv) }]);
      assert.deepEqual(
        uncounted?.map(({ key }) => key),
        keys,
      );
    });
});

describe('two options that differ in one value', () => {
  for (const [name, value, unmodelled, tier = ''] of [
    ['tikv server.grpc-compression-type', 'gzip', ['tikv.server.grpc-compression-type']],
    // This is the default.
    ['tikv server.grpc-compression-type', 'none', undefined, ' @all'],
    ['tikv storage.block-cache.capacity', '8GB', undefined, ' @all'],
    ['variable tidb_enable_1pc', 'OFF', ['tidb_enable_1pc'], ' @all'],
  ] as const)
    it(`${unmodelled ? 'names' : 'does not name'} ${name} = ${value}${tier}`, () => {
      const { options } = resultOf(compare(filesWith({}), [filesWith({ [name]: value })]));
      assert.deepEqual(options[1]?.unmodelled, unmodelled);
    });
});

describe('a label that all TiDB share', () => {
  it('does not move them out of the zones that the plan file gives their machines', () => {
    const shared = { 'tidb labels': { zone: 'z1' }, 'tidb_servers config': {} };
    const sites = commands.network(filesWith(shared)).sites.map(({ site }) => site);
    assert.deepEqual(sites, ['z1', 'z2', 'z3']);
  });
});
