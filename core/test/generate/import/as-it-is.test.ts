import { strict as assert } from 'node:assert';
import { importFiles } from '#core/generate/import/import';
import { size, survive } from '#core/index';

const stores = [1, 2, 3].map((id) => ({
  store: {
    id,
    address: `10.0.${id}.1:20160`,
    state_name: 'Up',
    version: '8.5.0',
    labels: [
      { key: 'zone', value: `z${id}` },
      { key: 'disk', value: 'ssd' },
    ],
  },
  status: { capacity: '1TiB', available: '900GiB', region_count: 300, leader_count: 100 },
}));
const dumps = [
  { path: 'store.json', text: JSON.stringify({ count: 3, stores }) },
  {
    path: 'config.json',
    text: JSON.stringify({ replication: { 'max-replicas': 3, 'location-labels': 'zone' }, schedule: {} }),
  },
];

describe('an imported cluster with a label outside location-labels', () => {
  const answer = importFiles(dumps, { language: 'en' });
  const { files = [], result } = answer.ok ? answer.result : {};
  const topology = {
    path: 'topology.yaml',
    text: String(files.find(({ path }) => path === 'topology.yaml')?.text),
  };

  it('lists TiKV’s settings as missing', () => assert.match(JSON.stringify(result?.missing), /SHOW CONFIG/));

  it('has no errors to fix first', () => {
    for (const asked of [survive([topology]), size([topology])])
      assert.deepEqual(asked.ok && asked.result.errors, undefined);
  });

  it('gets no advice about its block cache', () => {
    const plan = 'hardware: { tikv: { memory: 32 GiB } }\nobserved: { tikvMemory: 420 MiB }\n';
    const sized = size([topology, { path: 'topology.plan.yaml', text: plan }]);
    assert.match(JSON.stringify(sized), /less than expected/);
    assert.doesNotMatch(JSON.stringify(sized), /To lower it, reduce[^"]*block.cache/);
  });
});
