import { strict as assert } from 'node:assert';
import { render } from '#core/base/messages/message';
import { WhatIf } from '#core/commands/what-if/what-if';
import { flagEntries } from '#core/generate/plan/flags';
import { filesOf, opened, threeZones } from './clusters';

describe('the key of `set`', () => {
  const paths = [
    ['hosts.10.1.1.11.cpu=4', 'hosts 10.1.1.11 cpu'],
    ['hosts."10.1.1.11".memory=8GiB', 'hosts 10.1.1.11 memory'],
    ['hosts.kv.disk.example.cpu=4', 'hosts kv.disk.example cpu'],
    ['hosts.10.1.1.11={ cpu: 4 }', 'hosts 10.1.1.11'],
    ['hosts.10.1.1.11.labels={ zone: a }', 'hosts 10.1.1.11 labels'],
    ['hosts.10.1.1.11.labels.disk=ssd', 'hosts 10.1.1.11 labels disk'],
    ['hosts.kv.labels.topology.kubernetes.io/zone=a', 'hosts kv labels topology.kubernetes.io/zone'],
    ['hardware.tikv.cpu=4', 'hardware tikv cpu'],
  ] as const;
  for (const [text, path] of paths)
    it(`is read from ${text}`, () => {
      const entries = flagEntries({ set: [text] });
      assert.equal(entries.ok ? entries.result[0]?.path.join(' ') : render(entries.problem, 'en'), path);
    });

  const refusals = [
    ['hosts.10.1.1.11.cpus=4', /did you mean “cpu”/],
    [`${'a.'.repeat(20_000)}a=1`, /“a” is not a key/],
    [`workload.${'data.'.repeat(20_000)}a=1`, /workload.data/],
  ] as const;
  for (const [text, said] of refusals)
    it(`is refused in ${text.slice(0, 24)}`, () => {
      const entries = flagEntries({ set: [text] });
      assert.match(entries.ok ? '' : render(entries.problem, 'en'), said);
    });
});

describe('Apply', () => {
  const good = 'set workload.qps=100';
  for (const edits of [
    ['remove zone=z9', good],
    [good, 'fly'],
  ])
    it(`changes nothing if one edit cannot be made: ${edits.join(', ')}`, () => {
      const { workspace, cluster } = opened(filesOf(threeZones));
      const changes = new WhatIf(workspace, cluster, { language: 'en' }).changes({ edits });
      assert.match(changes.ok ? '' : render(changes.problem, 'en'), /^Nothing was changed.*(z9|fly)/);
    });
});
