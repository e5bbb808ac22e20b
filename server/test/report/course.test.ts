import { strict as assert } from 'node:assert';
import { reportPage } from '#server/report/page';
import { reportData, textOf, topologyText } from './fixture';

describe('the course of a simulation in a page', () => {
  const text = topologyText(3, 1);

  it('links the settings that the file has, and shows no unknown disks', () => {
    const edited = text.replace('  pd:\n', '$&    schedule:\n      max-store-down-time: 10m\n');
    const page = reportPage(reportData(edited, { fail: 'zone=z3' }));
    assert.match(page, /data-line="3" data-character="6">max-store-down-time</);
    assert.match(page, /\(raft-election-timeout-ticks\)/);
    assert.doesNotMatch(page, /Disk used/);
  });

  for (const [kind, topology] of [
    ['their own host labels', text],
    ['the same host label in each zone', text.replace(/host: h[\w-]+/g, 'host: h1')],
  ] as const)
    it(`labels the buttons of stores with their visible names, for ${kind}`, () => {
      const page = reportPage(reportData(topology, { fail: 'zone=z3' }));
      const buttons = [...page.matchAll(/class="name"[^>]* aria-label="([^"]*)"[^>]*><bdi>…?([^<]*)/g)];
      assert.equal(buttons.length, 3);
      for (const [, label = '', name = '?'] of buttons)
        assert.ok(label.includes(name), `${label} lacks ${name}`);
    });

  it('links a misspelt key, and offers its fix, also in the overview', () => {
    const misspelt = topologyText(3, 2).replace('location-labels', 'location-label');
    const page = reportPage(reportData(misspelt, { fail: 'zone=z3' }));
    assert.match(
      /<li data-task="mistake">.*?<\/li>/.exec(page)?.[0] ?? '',
      /data-line="2".*data-act=.*Rename/,
    );
    const lead = /<li data-task="mistake">.*?<\/li>/.exec(page)?.[0] ?? '';
    assert.match(lead, /Did you mean.*data-act=.*Rename/);
  });

  it('uses the guessed zones in the table of other failures too', () => {
    const apart = topologyText(3, 2).replace(/pd_servers.*tikv_servers/s, (hosts) =>
      hosts.replaceAll('.1\n', '.9\n'),
    );
    assert.match(reportPage(reportData(apart, { fail: 'zone=z3' })), /– probably automatic/);
  });

  // A zone has one replica of each Region, and leads a third of them. Without a fourth zone, nothing is repaired.
  for (const [fail, bars] of [
    [
      'zone=z3',
      ['100 % have all replicas', '67 % lack one and 33 % do not serve', '100 % lack one', '100 % lack one'],
    ],
    ['tidb=10.0.1.1:4000', ['100 % succeed', '67 % succeed and 33 % wait or fail', '100 % succeed']],
    ['link=z1:z2', []],
  ] as const)
    it(`has a bar for each step after ${fail}`, () => {
      const page = reportPage(reportData(text, { fail }));
      const titles = [...page.matchAll(/<svg class="state" role="img" aria-label="([^"]*)/g)].map(
        ([, title = '']) => textOf(title),
      );
      assert.deepEqual(titles, bars);
      const hasCourse = bars.length > 0;
      assert.deepEqual([page.includes('data-play'), page.includes('-run-1-charts')], [hasCourse, hasCourse]);
    });

  for (const [stores, fail, edits, tier = ''] of [
    [2, 'zone=z3', ['isolation zone']],
    [1, 'zone=z3', [], ' @all'],
    [2, 'host=h3-1', [], ' @all'],
    [1, 'link=z1:z2', ['forwarding']],
    [1, 'link=z1:z2,zone=z2', [], ' @all'],
  ] as const)
    it(`offers to try [${edits}] after ${fail}, with ${stores} stores in each zone${tier}`, () => {
      const page = reportPage(
        reportData(topologyText(3, stores), { plan: 'workload: { data: 10 GB }\n', fail }),
      );
      assert.deepEqual(
        [...page.matchAll(/data-try-edit="([^"]*)"/g)].map(([, edit]) => edit),
        edits,
      );
    });

  it('has steps but no table if no TiKV fails', () => {
    const page = reportPage(reportData(text, { fail: 'tidb=10.0.1.1:4000' }));
    assert.match(page, /data-step="1"/);
    assert.doesNotMatch(page, /class="regions/);
  });
});
