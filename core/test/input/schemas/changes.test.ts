import { strict as assert } from 'node:assert';
import { change } from '#core/commands/change';
import { configParagraphs } from '#core/editor/context/config-text';
import { configHelp } from '#core/input/config/help';
import { findChangeClass, type SettingClass } from '#core/input/schemas/changes/change-class';
import { hazardRows, settingHazard } from '#core/input/schemas/changes/hazards';
import { operatorClass } from '#core/input/schemas/changes/operator-fields';
import { classOfChange, settingClass, settingRows } from '#core/input/schemas/changes/settings';
import { fieldClass } from '#core/input/schemas/changes/tiup-fields';
import { configComponents, configKeys } from '#core/input/schemas/config/catalogue';
import { type OpenApiSchema, schemaOf, schemaRow } from '#core/input/schemas/operator/schema';
import {
  componentSources,
  componentVersions,
  global,
  monitored,
} from '#core/input/schemas/tiup/map-sections';
import { serverSections } from '#core/input/schemas/tiup/topology';
import { exampleTopology } from '../../examples/topology';

function nameOf(found: SettingClass | undefined): string {
  if (found?.how === 'never') return found.because;
  return found?.how === 'procedure' ? found.procedure : (found?.how ?? 'unknown');
}

describe('the classes of change', () => {
  for (const component of configComponents) {
    const keys = [...configKeys(component).keys()];
    it(`every key of ${component} has one`, () =>
      assert.deepEqual(
        keys.filter((key) => settingClass(component, key) === undefined),
        [],
      ));
    it(`every name in the rows of ${component} is in the catalogue`, () => {
      const all = component === 'tiflash-learner' ? [...keys, ...configKeys('tikv').keys()] : keys;
      const names = [...settingRows[component](), ...hazardRows[component]()].flatMap(([row]) =>
        row.trim().split(/\s+/),
      );
      assert.deepEqual(
        names.filter((name) => !all.some((key) => findChangeClass([[name, true]], key))),
        [],
      );
    });
  }

  it('settings that TiKV stores on its disk cannot change, except the Region size', () => {
    const free = [...configKeys('tikv').values()].filter(
      ({ key, sticky }) => sticky && settingClass('tikv', key)?.how !== 'never',
    );
    assert.deepEqual(
      free.filter(({ key }) => !key.startsWith('coprocessor.region-')),
      [],
    );
  });

  it('every field of TiUP has a class', () => {
    const sections = [global, monitored, componentVersions, componentSources, ...serverSections];
    const open = sections.flatMap(({ name, fields }) => fields.filter((one) => !fieldClass(name, one)));
    assert.deepEqual(open, []);
  });

  it('every field of TiDB Operator’s clusters and groups has a class', () => {
    const below = (schema: OpenApiSchema | undefined, ...path: string[]) =>
      path.reduce(
        (at, key) => (at?.fields?.[key] === undefined ? undefined : schemaRow(at.fields[key])),
        schema,
      );
    const names = (schema: OpenApiSchema | undefined) =>
      Object.keys(schema?.fields ?? assert.fail('no schema'));
    const components = ['pd', 'tikv', 'tidb', 'tiflash', 'ticdc', 'tiproxy', 'pump'];
    const v1 = below(schemaOf('pingcap.com/v1alpha1', 'TidbCluster'), 'spec');
    const v2 = (kind: string) => below(schemaOf('core.pingcap.com/v1alpha1', kind), 'spec');
    const fields = [
      ...[v1, v2('Cluster'), ...components.map((name) => below(v1, name))].flatMap(names),
      ...['PD', 'TiKV', 'TiDB', 'TiFlash', 'TiCDC', 'TiProxy', 'TSO', 'Scheduling'].flatMap((name) => [
        ...names(v2(`${name}Group`)),
        ...names(below(v2(`${name}Group`), 'template', 'spec')),
        ...names(below(v2(`${name}Group`), 'template', 'spec', 'server')).map((key) => `server.${key}`),
      ]),
    ];
    const parents = [...components, 'template', 'server'];
    assert.deepEqual(
      fields.filter((name) => !parents.includes(name) && !operatorClass(name)),
      [],
    );
  });
});

describe('the class of one change', () => {
  const unset = undefined;
  const rows = [
    ['tikv', 'storage.block-cache.capacity', unset, '8GB', 'online'],
    ['tiflash-learner', 'storage.block-cache.capacity', unset, '8GB', 'restart'],
    ['tikv', 'raftstore.no-such-key', unset, '1', 'unknown'],
    ['tikv', 'rocksdb.titan.enabled', unset, 'false', 'blobs'],
    ['tikv', 'rocksdb.titan.enabled', 'true', unset, 'restart'],
    ['tikv', 'rocksdb.writecf.num-levels', unset, '6', 'files'],
    ['tikv', 'rocksdb.writecf.num-levels', unset, '8', 'restart'],
    ['tikv', 'raft-engine.spill-dir', unset, '/a', 'restart'],
    ['tikv', 'raft-engine.spill-dir', '/a', unset, 'files'],
    ['tikv', 'server.advertise-addr', unset, 'a:1', 'identity'],
    ['tikv', 'server.advertise-addr', 'a:1', unset, 'restart'],
    ['tikv', 'security.encryption.master-key.path', '/a', '/b', 'encryption'],
    ['tikv', 'security.encryption.master-key.aws.access-key', 'a', 'b', 'restart'],
    ['tiflash-learner', 'security.encryption.master-key.path', '/a', '/b', 'encryption'],
    ['pd', 'security.cert-path', '/a', unset, 'tls'],
    ['pd', 'security.cert-path', '/a', '/b', 'restart'],
    ['tidb', 'security.cluster-ssl-ca', unset, '/a', 'tls'],
    ['tidb', 'security.ssl-ca', unset, '/a', 'restart'],
    ['pd', 'quota-backend-bytes', unset, '16GiB', 'restart'],
    ['pd', 'quota-backend-bytes', unset, '512MiB', 'unknown'],
    ['tidb', 'performance.txn-entry-size-limit', unset, '12582912', 'online'],
    ['tidb', 'performance.txn-entry-size-limit', '12582912', unset, 'unknown'],
    ['tidb', 'tikv-client.async-commit.safe-window', unset, '1s', 'unknown'],
    ['tidb', 'proxy-protocol.networks', unset, '*', 'unknown'],
    ['tiproxy', 'ha.virtual-ip', unset, '10.0.0.9/24', 'restart'],
    ['tiproxy', 'ha.virtual-ip', '10.0.0.9/24', '10.0.0.8/24', 'unknown'],
    ['ticdc', 'gc-ttl', unset, '172800', 'restart'],
    ['ticdc', 'gc-ttl', unset, '3600', 'unknown'],
    ['tikv', 'storage.flow-control.l0-files-threshold', unset, '3', 'throttling'],
    ['tikv', 'storage.flow-control.l0-files-threshold', unset, '40', 'online'],
    ['tikv', 'storage.flow-control.soft-pending-compaction-bytes-limit', unset, '32GB', 'throttling'],
    ['tikv', 'storage.flow-control.enable', unset, 'false', 'throttling'],
    ['tikv', 'rocksdb.writecf.level0-stop-writes-trigger', unset, '4', 'throttling'],
    ['tikv', 'rocksdb.writecf.level0-stop-writes-trigger', unset, '64', 'online'],
    ['tidb', 'instance.tidb_general_log', unset, 'true', 'logging'],
    ['tidb', 'instance.tidb_general_log', 'true', unset, 'online'],
    ['ticdc', 'tz', unset, 'UTC', 'unknown'],
    ['tiflash', 'flash.use_autoscaler', unset, 'true', 'unknown'],
    ['tiflash', 'storage.s3.root', '/a', '/b', 'tiflash-bucket'],
    ['tiflash', 'storage.main.dir', '/a', '/a,/b', 'restart'],
    ['tiflash', 'storage.main.dir', '/a', '/ab', 'files'],
    ['tiflash', 'storage.main.dir', '/a,/b', '/a', 'files'],
  ] as const;
  for (const [component, key, before, after, expected] of rows)
    it(`${component} ${key} from ${before} to ${after}: ${expected}`, () =>
      assert.equal(
        settingHazard(component, key, { before, after }, 'v8.5.1') ??
          nameOf(classOfChange(component, key, { before, after }, 'v8.5.1')),
        expected,
      ));
});

describe('a field of TiCDC in TiUP', () => {
  const rows = [
    ['tz: UTC', 'unknown'],
    ['gc-ttl: 3600', 'unknown'],
    ['gc-ttl: 172800', undefined],
  ] as const;
  for (const [field, expected] of rows)
    it(`${field}: ${expected ?? 'known'}`, () => {
      const side = (more: string) => [
        { path: 'a.yaml', text: `${exampleTopology()}cdc_servers: [{ host: 10.0.8.1, ${more} }]\n` },
      ];
      const answer = change({ today: side(''), wanted: side(field) }, { language: 'en' });
      assert.ok(answer.ok && answer.result.ok);
      assert.equal(
        answer.result.outcome.conditions.find(({ what }) => what === 'settings')?.status,
        expected,
      );
    });
});

describe('how a setting changes, in its hover', () => {
  const rows = [
    ['tikv', 'coprocessor.region-split-size', /can be made online/],
    ['tikv', 'server.grpc-concurrency', /needs a restart of TiKV/],
    ['tikv', 'rocksdb.defaultcf.num-levels', /files depend on .* A restart can raise it/],
    ['tiflash', 'storage.s3.bucket', /stays at the old location/],
    ['tidb', 'new_collations_enabled_on_first_bootstrap', /only when a cluster is created/],
    ['ticdc', 'gc-ttl', /needs a restart .* may depend on/],
    ['pd', 'schedule.leader-schedule-limit', /pd-ctl/],
  ] as const;
  for (const [component, key, expected] of rows)
    it(key, () => {
      const help = configHelp(component, key, 'v8.5.1') ?? assert.fail(key);
      assert.match(configParagraphs(help, 'v8.5.1', 'en').join(' '), expected);
    });
});
