import { strict as assert } from 'node:assert';
import { reportPage } from '#server/report/page';
import { reportData, topologyText } from './fixture';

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
    assert.match(/<p class="mistake">.*?<\/p>/.exec(page)?.[0] ?? '', /data-line="2".*data-act=.*Rename/);
    const lead = /<li data-task="mistake">.*?<\/li>/.exec(page)?.[0] ?? '';
    assert.match(lead, /Did you mean.*data-act=.*Rename/);
  });

  it('uses the guessed zones in the table of other failures too', () => {
    const apart = topologyText(3, 2).replace(/pd_servers.*tikv_servers/s, (hosts) =>
      hosts.replaceAll('.1\n', '.9\n'),
    );
    assert.match(reportPage(reportData(apart, { fail: 'zone=z3' })), /– probably automatic/);
  });

  it('has steps but no table if no TiKV fails', () => {
    const page = reportPage(reportData(text, { fail: 'tidb=10.0.1.1:4000' }));
    assert.match(page, /data-step="1"/);
    assert.doesNotMatch(page, /class="regions/);
  });
});
