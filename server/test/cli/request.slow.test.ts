import { strict as assert } from 'node:assert';
import { WhatIf } from '#core/commands/what-if/what-if';
import type { RemedyKind } from '#core/model/results/remedy';
import { changedFiles } from '#core/workspace/files';
import { openWorkspace } from '#core/workspace/workspace';
import { healthy } from '../lsp/topologies';
import { Desk } from './command';

/** Six TiKV with 1.1 TB of 2 TB each. A zone that loses one of its two has no room for the repair. */
const plan = `objectives: { survive: host }
workload: { qps: 5000, growth: 3 %/month }
observed: { storeUsed: 1.1 TB, otherFiles: 0 }
hardware: { default: { cpu: 16, memory: 64 GiB, disk: 2 TB } }
prices: { node: 1000 USD/month }
`;
const files = [
  { path: 'topology.yaml', text: healthy },
  { path: 'topology.plan.yaml', text: plan },
];

/** Returns the files after *Apply* of a remedy. */
function applied(remedy: RemedyKind, start = files) {
  const workspace = openWorkspace(start);
  const [cluster] = workspace.clusters;
  assert.ok(cluster);
  const changes = new WhatIf(workspace, cluster, { language: 'en' }).changes({ remedy });
  assert.ok(changes.ok && changes.result.length > 0);
  return changedFiles(start, changes.result);
}

describe('the purchase request', () => {
  let desk: Desk;

  beforeEach(() => {
    desk = new Desk();
    write('today/shop', files);
  });
  afterEach(() => desk.clear());

  const write = (folder: string, written: readonly { path: string; text: string }[]) =>
    desk.write(Object.fromEntries(written.map(({ path, text }) => [`${folder}/${path}`, text])));

  function request(line: string): string {
    const { code, out, err } = desk.run(`size ${line} --format markdown`.split(' '));
    assert.equal(code, 0, err);
    return out;
  }

  it('is the same before and after Apply, until that is deployed', () => {
    const kind = 'machines';
    write('wanted/shop', applied(kind));
    const before = request(`today/shop --choose ${kind}`);
    assert.match(before, /\| Order \|/);
    assert.equal(request(`wanted/shop --deployed today/shop --choose ${kind}`), before);
    assert.doesNotMatch(request('wanted/shop --deployed wanted/shop'), /\| Order \|/);
  });

  // With ext4's reserve, the first order no longer lasts the year.
  for (const [kind, tag] of [
    ['nodes', ' @all'],
    ['machines', ''],
  ] as const)
    it(`for the remedy “${kind}” keeps its second order after Apply${tag}`, () => {
      const reserved = files.map((file) => ({ ...file, text: file.text.replace(', otherFiles: 0', '') }));
      write('today/shop', reserved);
      write('wanted/shop', applied(kind, reserved));
      const before = request(`today/shop --choose ${kind}`);
      assert.equal(before.match(/^\|.* × TiKV/gm)?.length, 2, before);
      for (const choice of ['', ` --choose ${kind}`])
        assert.equal(request(`wanted/shop --deployed today/shop${choice}`), before);
    });

  /** Returns the request for larger machines, with another workload and no measurement. */
  function requestFor(workload: string, prices = 'node: 1000 USD/month'): string {
    const text = plan
      .replace(/workload.*\n.*/, `workload: { ${workload} }`)
      .replace('node: 1000 USD/month', prices);
    desk.write({ 'today/shop/topology.plan.yaml': text });
    return request('today/shop --choose machines');
  }

  it('calls only a measured disk full', () => {
    assert.match(request('today/shop'), /55 % full today/);
    assert.match(requestFor('exportSize: 4 TB'), /^(?!.*full today).*estimated to/s);
  });

  it('asks for the nodes of an empty database as its data arrives, and argues for no other count', () => {
    const text = requestFor('growth: 50 GB/day');
    const dates = text.split('\n').flatMap((line) => (line.includes('× TiKV') ? line.split('|')[1] : []));
    assert.equal(new Set(dates).size, 3, text);
    assert.match(text, /start empty.*12 TiKV of 4 TB/s);
    assert.doesNotMatch(text, /1 MB|\(today\)|up to \d+ nodes/);
  });

  it('starts from today’s bill, however the traffic grows', () => {
    const [steady, growing] = ['0 %', '100 %'].map(
      (rate) =>
        /goes from \S+/.exec(requestFor(`data: 5 TB, qps: 5000, qpsGrowth: ${rate}`, 'list: aws'))?.[0],
    );
    assert.ok(steady);
    assert.equal(growing, steady);
  });

  it('has the nodes of a scale-out file', () => {
    desk.write({
      'today/shop/topology.plan.yaml': plan.replace('1.1 TB', '100 GB'),
      'today/shop/more.yaml': 'tidb_servers: [{ host: 10.1.9.1 }, { host: 10.1.9.2 }]\n',
    });
    assert.match(request('today/shop'), /\*\*Add 2 TiDB now: \+2,[\d,]+ USD a month/);
  });

  it('of a design that has just been written has all its machines @all', () => {
    assert.equal(desk.run('design --data 500GB --qps 5k --choose safer --output new'.split(' ')).code, 0);
    assert.match(request('new'), /\*\*Buy .*\b3 TiKV, 2 TiDB,? (?:and )?3 PD/);
  });
});
