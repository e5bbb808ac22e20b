import { strict as assert } from 'node:assert';
import { roundTicks } from '#server/report/chart';
import { fullestDisk } from '#server/report/curves';
import { drawCluster, fillLevelOf, instancesIn } from '#server/report/drawing';
import { momentAt } from '#server/report/moments';
import { axisPositionOf, eventTicks, sliderStopsOf, worstTime } from '#server/report/time-axis';
import { reportData, textOf, topologyText } from './fixture';

describe('an axis', () => {
  for (const [most, ticks] of [
    [0.556, [0, 0.2, 0.4, 0.6]],
    [0.139, [0, 0.05, 0.1, 0.15]],
    [0.8, [0, 0.2, 0.4, 0.6, 0.8]],
    [1, [0, 0.5, 1]],
    [23e12, [0, 1e13, 2e13, 3e13]],
  ] as const) {
    it(`has round ticks up to ${most}`, () => assert.deepEqual(roundTicks(most), ticks));
  }
});

describe('the drawing', () => {
  const withoutLabels =
    'pd_servers: [{ host: p }]\ntikv_servers: [{ host: a }, { host: b }, { host: b, port: 1, status_port: 2 }]\n';
  const withRacks = topologyText(2, 2)
    .replace('[zone, host]', '[zone, rack, host]')
    .replace(/host: h\d-(\d)/g, 'rack: r$1, $&');
  for (const [name, text, wanted] of [
    ['names a few machines', topologyText(1, 2), 'z1 h1-1 ▪ PD TiDB h1-2 ▪'],
    ['has a row for each rack', withRacks, 'z1 r1 ▪ PD TiDB r2 ▪ z2'],
    ['sets many machines in one row', topologyText(2, 5), 'z1 ▪ PD TiDB ▪ ▪ ▪ ▪ z2'],
    ['has a card for each machine without labels', withoutLabels, 'p PD a ▪ b ▪ ▪'],
    ['counts the instances of a crowded card', topologyText(2, 30), 'z1 1 PD · 1 TiDB · 30 TiKV ▪'],
    [
      'sets apart what has no zone',
      topologyText(1, 1).replace('host: 10.0.1.1', 'host: p'),
      'Location unknown PD',
    ],
  ] as const) {
    it(name, () => {
      const [cluster] = reportData(text).clusters;
      assert.ok(cluster?.survive?.alone !== undefined);
      const look = { caption: 'squares', fillOf: () => undefined } as const;
      const { text: markup } = drawCluster(cluster.topology, cluster.survive.alone, look, {
        language: 'en',
        id: 'd',
        cluster: '',
      });
      const shown = textOf(markup.replace(/<button[^>]*"store [^>]*>/g, '▪'));
      assert.ok(shown.includes(wanted), shown);
    });
  }

  it('fills a square in steps, and never draws a little data as empty', () => {
    assert.deepEqual([0, 0.001, 0.5, 1, 4].map(fillLevelOf), [0, 1, 10, 20, 20]);
  });
});

describe('the timeline', () => {
  const hardware = 'hardware: { default: { cpu: 16, memory: 64 GB, disk: 100 GB } }\n';
  const run = (plan: string, fail = 'host=h3-2') => {
    const [cluster] = reportData(topologyText(3, 2), { plan, fail }).clusters;
    const [result] = cluster?.simulations ?? [];
    assert.ok(cluster !== undefined && result !== undefined);
    return { result, instances: instancesIn(cluster.topology) };
  };

  for (const [fail, mark] of [
    ['host=h3-2', 'repair is done'],
    ['host=h3-2,host=h1-2', 'repair stops'],
  ])
    it(`marks the end of the repair as the figure does, without ${fail}: ${mark}`, () => {
      const { result } = run(`workload: { data: 20 GB }\n${hardware}`, fail);
      const names = eventTicks(result, sliderStopsOf([result]), 'en').map(({ event }) => event ?? '');
      assert.deepEqual(
        names.filter((name) => /^repair (?:is done|stops)/.test(name)),
        [mark],
      );
    });

  it('stops at every event and at the worst moment, and names its marks', () => {
    const { result, instances } = run(`workload: { data: 20 GB }\n${hardware}`);
    const stops = sliderStopsOf([result]);
    for (const tMs of [worstTime(result), ...result.events.map((event) => event.tMs)])
      assert.equal(axisPositionOf(stops, tMs), stops.indexOf(tMs) / (stops.length - 1));
    assert.deepEqual(
      eventTicks(result, stops, 'en')
        .slice(0, 4)
        .map(({ event }) => event),
      ['h3-2 fails', 'service is back', 'repair is done', 'repair starts'],
    );
    const [first, last] = [0, result.repair?.endsMs ?? 0].map((tMs) =>
      momentAt(tMs, result, [], instances, 'en'),
    );
    assert.deepEqual(first?.states, { 11: 'failed' });
    // Every second store shares its disk with PD and TiDB. The other store of the zone takes all copies.
    assert.deepEqual(
      [first?.fills, last?.fills].map((fills) => fills?.replaceAll('-', '').slice(0, 5)),
      ['83838', '8383b'],
    );
  });

  it('fills a disk with the data of all stores on it', () => {
    const second = (store: string) =>
      store + store.replace('    config:', '    port: 20161\n    status_port: 20181\n$&');
    const text = topologyText(3, 1).replace(/ {2}- host: \S+\n {4}config:\n.*\n/g, second);
    const [cluster] = reportData(text, {
      plan: `workload: { data: 20 GB }\n${hardware}`,
      fail: 'zone=z3',
    }).clusters;
    const [result] = cluster?.simulations ?? [];
    assert.ok(result !== undefined && result.stores.length === 6);
    const load = result.load.find(({ resource }) => resource === 'disk-space');
    assert.equal(fullestDisk.sharesOf(result)[0]?.share.toFixed(2), load?.before.toFixed(2));
  });

  it('has no more stops than a page can hold', () => {
    const events = Array.from({ length: 5000 }, (_, at) => ({
      tMs: at * 100,
      subject: 'a',
      name: 'a',
      what: 'restarts',
    }));
    const stops = sliderStopsOf([{ ...run(hardware).result, events }]);
    assert.ok(stops.length > 100 && stops.length < 210, String(stops.length));
  });

  it('shows no fill if the data is assumed', () => {
    const { result, instances } = run(hardware);
    assert.match(momentAt(0, result, [], instances, 'en').fills, /^-+$/);
  });
});
