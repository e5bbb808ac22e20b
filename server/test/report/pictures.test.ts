import { strict as assert } from 'node:assert';
import { analyse } from '#core/check/analyse';
import { describeCluster } from '#core/model/description/describe';
import { pictureOf, topologyOf } from '#core/present';
import { roundTicks } from '#server/report/chart';
import { clusterSvg } from '#server/report/compare/svg';
import { momentAt } from '#server/report/course/moments';
import { fullestDisk } from '#server/report/curves';
import { drawCluster } from '#server/report/drawing';
import { reportPage } from '#server/report/page';
import { percentOf } from '#server/report/picture/appearance';
import { levelOf } from '#server/report/picture/levels';
import { axisPositionOf, eventTicks, sliderStopsOf } from '#server/report/time-axis';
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
  const three = topologyText(3, 1);
  const withSetting = (text: string, line: string) => text.replace('  pd:\n', `$&    ${line}\n`);
  const inCities = three
    .replace('[zone,', '[region, zone,')
    .replace(/zone: "z(\d)"/g, (label, zone) => `region: ${zone < 3 ? 'east' : 'west'}, ${label}`);
  // Tooltips count as text, because the SVG prints what the page keeps in them.
  const rows: readonly (readonly [name: string, text: string, wanted: RegExp, plan?: string])[] = [
    ['has the roles inside a shared machine', three, /z1 1 replica of each Region h1-1 TiDB PD TiKV z2/],
    ['groups machines by rack', withRacks, /r1 h1-1 TiDB PD TiKV r2 h1-2 z2/],
    ['has one card without labels', withoutLabels, /^Machines (PD b TiKV TiKV|b TiKV TiKV PD) TiKV/],
    ['names no machine of a large cluster', topologyText(3, 20), /z1 1 replica of each Region TiDB PD z2/],
    [
      'sets apart what has no zone',
      three.replace('10.0.1.1', 'p.example.com'),
      /z1.*z2.*z3.*Location unknown PD(?! p\.)/,
    ],
    [
      'marks a guessed zone',
      three.replace('10.0.1.1', '10.0.1.9'),
      /z1 .*PD.* z2 .*zones of 1 PD are guessed/,
    ],
    [
      'skips levels that no store has',
      three.replace('[zone,', '[dc, zone,').replaceAll('zone: ', 'az: '),
      /^(?!.*Location unknown).*z1.*z2.*z3.*PD ignores these AZs/,
    ],
    [
      'gives the mean of uneven copies',
      withSetting(topologyText(3, 2), 'replication.max-replicas: 5'),
      /z1 about 1\.7 replicas/,
    ],
    [
      'shows a zone that rejects leaders',
      withSetting(three, 'label-property: { reject-leader: [{ key: zone, value: z3 }] }'),
      /z2 1 replica of each Region.*z3 1 replica, no leaders/,
    ],
    ['counts no copies if a store lacks its zone', three.replace('zone: "z3", ', ''), /^(?!.* cop(y|ies))/],
    ['says how far the other city is', inCities, /west is 8 ms away z3/, 'network: { region: 8 ms }'],
    ['marks an assumed distance between cities', inCities, /west is 30 ms away \(assumed\) z3/],
    [
      'says which city has the application',
      inCities,
      /east (east – west )?is 20 ms away z1.*west has the application z3/,
      'workload: { zone: z3 }\nnetwork: { links: [{ between: [east, west], roundTrip: 20 ms }] }',
    ],
    [
      'names each link if the zones of two cities are not equally far apart',
      inCities,
      /^(?!.*away).*z1 – z3 20 ms/,
      'network: { links: [{ between: [z1, z3], roundTrip: 20 ms }] }',
    ],
    // Two of three leaders are 9 ms away, so a trip takes 6 ms. A read has 2.5 trips. A write has 3.5, and 9 ms for the majority.
    [
      'has the waits of each site',
      three,
      /z1 .* read 15 ms (· )?write 30 ms z2/,
      'network: { host: 0.001 ms, zone: 9 ms }',
    ],
    ['has no link and no wait with one site', topologyText(1, 3), /^(?!.*\d ms)/],
    ['has no link and no wait that is only assumed between zones', three, /^(?!.*\d ms)/],
    [
      'gives a bandwidth',
      three,
      /z1 – z3 20 ms (· )?1 Gbit\/s/,
      'network: { links: [{ between: [z1, z3], roundTrip: 20 ms, bandwidth: 1 Gbit/s }] }',
    ],
    [
      'marks a busy link',
      three,
      /▲ z1 – z3 1 ms (· )?assumed (· )?\S+ % used/,
      'workload: { qps: 20000 }\nnetwork: { links: [{ between: [z1, z3], bandwidth: 1 Mbit/s }] }',
    ],
    [
      'has the stated link among five sites',
      topologyText(5, 1),
      /z5 .* write \S+ ms z1 – z5 7 ms/,
      'network: { links: [{ between: [z1, z5], roundTrip: 7 ms }] }',
    ],
    ['leaves out the links of 13 sites', topologyText(13, 1), /links of 13 sites are too many/],
    [
      'gives the hardware',
      three,
      /8(–16)? cores · 64 GiB · 2 TB per store/,
      'hardware: { default: { cpu: 16, memory: 64 GiB, disk: 2 TB } }\nhosts: { 10.0.1.1: { cpu: 8 } }',
    ],
    [
      'gives no fill without the size of the disks',
      three,
      /^(?!.*TiKV \d+ %)/,
      'observed: { storeUsed: 760 GB }',
    ],
    [
      'gives the fill of the stores only',
      three,
      /h1-1 TiDB PD TiKV 38 %/,
      'hardware: { tikv: { disk: 2 TB } }\nobserved: { storeUsed: 760 GB }',
    ],
    [
      'gives no fill above the whole',
      three,
      /TiKV &gt; 100 %/,
      'hardware: { tikv: { disk: 1 TB } }\nworkload: { data: 90 TB }',
    ],
    [
      'draws the zones that PD ignores',
      topologyText(3, 3).replace('location-labels', 'location-label'),
      /z1 ▲ ignored by PD .* z2 .* z3 .*▲ PD ignores these zones, so all 3 replicas/,
    ],
    [
      'does not say that one store can hold all replicas',
      three.replace('[zone, host]', '[host]'),
      /h1-1.*▲ PD ignores these zones when/,
    ],
    [
      'draws the cities that PD ignores',
      inCities.replace('[region, ', '['),
      /east ▲ ignored by PD z1 1 replica.*west.*▲ PD ignores these regions when/,
    ],
    [
      'draws no ignored zone that has all stores',
      topologyText(1, 3).replace('[zone, host]', '[host]'),
      /^(?!.*(z1|ignores))/,
    ],
    ['keeps names as text', topologyText(2, 1, (zone) => `<b>${zone}`), /&lt;b&gt;1/],
    [
      'keeps names as text in a link',
      topologyText(5, 1, (zone) => `<img src='${zone}'>`),
      /&lt;img src=&#39;1&#39;&gt; – &lt;img/,
      'network: { zone: 9 ms }',
    ],
  ];
  for (const [name, text, wanted, plan] of rows) {
    it(`${name}, on the page and in the SVG`, () => {
      const {
        clusters: [cluster],
        plans,
        lines,
      } = analyse([{ path: 'a.yaml', text }, ...(plan ? [{ path: 'a.plan.yaml', text: plan }] : [])], {
        language: 'en',
        withoutRules: true,
      });
      assert.ok(cluster);
      const described = describeCluster(cluster, plans.get(cluster));
      const picture = pictureOf(topologyOf(cluster, lines, described), described, 'en');
      const look = { fillOf: ({ id }: { id: string }) => picture.fills[id] };
      for (const { text: markup } of [
        drawCluster(picture, [], look, { language: 'en', id: 'd', cluster: '' }),
        clusterSvg({ picture, addedIds: new Set(), removed: [] }, ''),
      ]) {
        const tooltips = [...markup.matchAll(/(?:<small title="|&#10;)([^"]*)/g)].map(
          ([, tooltip]) => tooltip,
        );
        assert.match(
          [textOf(markup.replace(/<title>.*?<\/title>|<\/span>/g, ' ')), ...tooltips].join(' '),
          wanted,
        );
        assert.doesNotMatch(markup, /<img|<b>\d+</);
        for (const { id } of cluster.instances)
          assert.equal(markup.split(` ${id}`).length, 2, `${id} is drawn once`);
      }
    });
  }

  it('counts the shared machines, whose hardware stands in the line of each role', () => {
    const roles = (text: string) => reportData(text).clusters[0]?.picture.roles;
    assert.deepEqual(roles(three), ['3 shared machines', '3 TiDB', '3 PD', '3 TiKV']);
    assert.deepEqual(roles(withoutLabels), ['1 shared machine', '1 PD', '3 TiKV']);
  });

  it('marks the limit that PD has @all', () => {
    const plan = 'hardware: { tikv: { disk: 2 TB } }\nobserved: { storeUsed: 760 GB }';
    const limits = [three, withSetting(three, 'schedule.low-space-ratio: 0.9')].map(
      (text) => /class="cards[^>]* data-limit="(\d+)"/.exec(reportPage(reportData(text, { plan })))?.[1],
    );
    // ext4 reserves five points of low-space-ratio.
    assert.deepEqual(limits, ['75', '85']);
  });

  it('fills a bar by the per cent, and never draws a little data as empty', () => {
    assert.deepEqual([0, 0.001, 0.55, 1, 4].map(percentOf).map(levelOf), ['00', '01', '55', '99', '99']);
  });
});

describe('the timeline', () => {
  const hardware = 'hardware: { default: { cpu: 16, memory: 64 GB, disk: 100 GB } }\n';
  const run = (plan: string, fail = 'host=h3-2') => {
    const [cluster] = reportData(topologyText(3, 2), { plan, fail }).clusters;
    const [result] = cluster?.simulations ?? [];
    assert.ok(cluster !== undefined && result !== undefined);
    return {
      result,
      at: (tMs: number) => momentAt(tMs, result, { stops: [0, 1], curves: [] }, cluster, 'en'),
    };
  };

  for (const [fail, mark] of [
    ['host=h3-2', 'Repaired'],
    ['host=h3-2,host=h1-2', 'Partly repaired'],
  ])
    it(`marks the end of the repair as the figure does, without ${fail}: ${mark}`, () => {
      const { result } = run(`workload: { data: 20 GB }\n${hardware}`, fail);
      const names = eventTicks(result, sliderStopsOf([result]), 'en').map(({ event }) => event ?? '');
      assert.deepEqual(
        names.filter((name) => /repaired/i.test(name)),
        [mark],
      );
    });

  it('stops at every event and at every step, and names its marks', () => {
    const { result, at } = run(`workload: { data: 20 GB }\n${hardware}`);
    const stops = sliderStopsOf([result]);
    for (const tMs of [...result.steps.slice(1), ...result.events].map((one) => one.tMs))
      assert.equal(axisPositionOf(stops, tMs), stops.indexOf(tMs) / (stops.length - 1));
    assert.deepEqual(
      eventTicks(result, stops, 'en')
        .slice(0, 4)
        .map(({ event }) => event),
      ['h3-2 fails', 'Repaired', 'Repair starts', 'New leaders'],
    );
    const [first, last] = [0, result.repair?.endsMs ?? 0].map((tMs) => at(tMs));
    assert.deepEqual(first?.states, { 11: 'failed' });
    // Every second store shares its disk with PD and TiDB. The other store of the zone takes all copies.
    assert.deepEqual(
      [first?.fills, last?.fills].map((fills) =>
        fills?.flatMap((fill) => (fill === null ? [] : Math.round(fill / 5) * 5)).slice(0, 5),
      ),
      [
        [40, 20, 40, 20, 40],
        [40, 20, 40, 20, 55],
      ],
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

  it('follows a lost zone with the remarks of the zones and the CPU of the other TiDB @all', () => {
    const text = topologyText(3, 2).replace(
      /(?<=tidb_servers:.*)(10\.0\.\d)\.1\n(?=.*tikv_servers)/gs,
      '$1.9\n',
    );
    const plan = `workload: { data: 20 GB, qps: 12000 }\n${hardware}`;
    const [cluster] = reportData(text, { plan, fail: 'zone=z3' }).clusters;
    const [result] = cluster?.simulations ?? [];
    assert.ok(cluster && result);
    const [before, last] = [result.steps[0], result.steps.at(-1)].map((step) =>
      momentAt(step?.tMs ?? 0, result, { stops: [0, 1], curves: [] }, cluster, 'en'),
    );
    assert.deepEqual(new Set(before?.remarks.map(({ text }) => text)), new Set(['1 replica of each Region']));
    assert.match(last?.remarks.map(({ text }) => text).join() ?? '', /^(50 % of the leaders,){2}✕ down$/);
    // Two TiDB do the work of three.
    assert.ok(Math.abs((last?.cpu ?? 0) - 1.5 * (before?.cpu ?? Number.NaN)) <= 1.5);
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
    const { at } = run(hardware);
    assert.deepEqual(at(0).fills, []);
  });
});
