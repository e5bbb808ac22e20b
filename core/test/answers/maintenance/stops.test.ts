import { strict as assert } from 'node:assert';
import { maintenance } from '#core/index';
import { filesOf, hostsOf, inEachZone, type Layout, planned, savedRegions, savedStores } from './clusters';

const minute = 60_000;
const hardware = { default: { cpu: 16, memory: '64 GiB', disk: '2 TB' } };
const measured = (tidbCpu: string, tikvCpu = '20 %'): Layout => ({
  plan: { hardware, workload: { qps: 20_000, data: '1 TB' }, observed: { tidbCpu, tikvCpu } },
});
const guessed: Layout = { plan: { hardware, workload: { qps: 50_000, data: '1 TB' } } };
const unlabelled: Layout = { pd: { 'replication.location-labels': [] } };
const five: Layout = { pd: { 'replication.max-replicas': 5 } };
const pinned: Layout = {
  plan: {
    workload: {
      tables: [
        { name: 'a.log', size: '100 GB' },
        { name: 'a.rest', size: '900 GB' },
      ],
    },
  },
  others: [
    {
      path: 'policies.sql',
      text: 'CREATE PLACEMENT POLICY z3 CONSTRAINTS="[+zone=z3]"; ALTER TABLE a.log PLACEMENT POLICY=z3;',
    },
  ],
};
const withServers = (section: string, ...hosts: string[]): Layout => ({
  sections: { [section]: hostsOf(...hosts) },
});
const lagging = (how: 'pending' | 'down'): Layout => ({ others: [savedStores(64), savedRegions(5, how)] });

/** The first store of z1 has this field in its status. */
const reporting = (field: string): Layout => ({
  others: [
    { ...savedStores(1200), text: savedStores(1200).text.replace('"status":{', `"status":{${field},`) },
  ],
});

/** Half of the replicas of z2 are still in z1. */
const unsettled: Layout = (() => {
  const counts = [450, 450, 450, 450, 150, 150, 150, 150, 300, 300, 300, 300];
  const text = savedStores(1200).text.replace(/"region_count":300,"region_size":\d+/g, () => {
    const count = counts.shift() ?? 0;
    return `"region_count":${count},"region_size":${count * 96}`;
  });
  return { others: [{ ...savedStores(1200), text }] };
})();

/** The stores with these ids are being removed. Those from 9 to 12 are all of z3. */
function removing(ids: readonly number[], pd: object = {}): Layout {
  const text = savedStores(1200).text.replace(/"id":(\d+),"address":"[^"]+","state_name":"Up"/g, (all, id) =>
    ids.includes(Number(id)) ? all.replace('"Up"', '"Offline"') : all,
  );
  return { pd, others: [{ ...savedStores(1200), text }] };
}

describe('a planned stop', () => {
  // biome-ignore format: a table
  const rows: readonly [what: string, layout: Layout, stop: string, answer: string, offline: number, waves: number][] = [
    ['a zone', {}, 'zone=z2', 'ok', 0, 1],
    ['one store in each of two zones', {}, '10.0.1.11,10.0.2.11', 'failed', 1 / 16, 2],
    ['two zones', {}, 'zone=z1,zone=z2', 'failed', 1, 2],
    // 10 of the 220 triples of stores contain both.
    ['two stores of a zone without location-labels', unlabelled, '10.0.1.11,10.0.1.12', 'failed', 10 / 220, 2],
    ['a store while one of another zone is Down', { others: [savedStores(1200, { 5: 300 })] }, '10.0.1.11', 'failed', 1 / 16, 0],
    ['a store while one of its own zone is Down', { others: [savedStores(1200, { 2: 300 })] }, '10.0.1.11', 'ok', 0, 1],
    ['a store after PD has emptied the Down one', { others: [savedStores(1200, { 5: 0 })] }, '10.0.1.11', 'ok', 0, 1],
    ['a store while one of another zone has pending peers', lagging('pending'), '10.0.1.11', 'failed', 1 / 16, 0],
    ['a store while one of another zone has down peers', lagging('down'), '10.0.1.11', 'failed', 1 / 16, 0],
    ['a store while one of another zone is busy', reporting('"is_busy":true'), '10.0.2.11', 'unknown', 0, 1],
    ['a store while the list of stores has pending peers in another zone', reporting('"pending_peer_count":7'), '10.0.2.11', 'unknown', 0, 1],
    ['a zone while another has too many replicas', unsettled, 'zone=z3', 'unknown', 0, 4],
    ['a zone while PD empties another', removing([9, 10, 11, 12]), '10.0.2.11,10.0.2.12', 'unknown', 0, 2],
    // Each disk is half full. Three stores of z3 hold its data at 50 × 4/3 = 67 %, and two would need 100 %.
    ['a zone while PD empties a store of another', removing([9]), '10.0.2.11,10.0.2.12', 'ok', 0, 1],
    ['a zone while PD empties stores of another that lacks the room', removing([9, 10]), '10.0.2.11,10.0.2.12', 'unknown', 0, 2],
    ['the same with isolation by zone', removing([9, 10], { 'replication.isolation-level': 'zone' }), '10.0.2.11,10.0.2.12', 'ok', 0, 1],
    ['the zone of the busy store', reporting('"is_busy":true'), 'zone=z1', 'ok', 0, 1],
    ['the zone of the store that lags', lagging('pending'), 'zone=z2', 'ok', 0, 1],
    ['a zone that has all replicas of a tenth of the data', pinned, 'zone=z3', 'failed', 0.1, 4],
    ['any two stores with five replicas', five, '10.0.1.11,10.0.2.11', 'ok', 0, 1],
    ['two PD', {}, '10.0.1.1,10.0.2.1', 'failed', 0, 2],
    ['all TiDB', {}, inEachZone(2, 3).join(), 'failed', 0, 2],
    // 70 × 6/4 = 105 %, and 70 × 6/5 = 84 %.
    ['a zone with TiDB at 70 %', measured('70 %'), 'zone=z1', 'failed', 0, 2],
    ['one TiDB at 70 %', measured('70 %'), '10.0.1.2', 'warning', 0, 1],
    // 60 × 6/4 = 90 %, and 60 × 6/5 = 72 %.
    ['a zone with TiDB at 60 %', measured('60 %'), 'zone=z1', 'warning', 0, 2],
    ['a zone with a guessed load above 100 %', guessed, 'zone=z1', 'warning', 0, 1],
    ['the only TiProxy', withServers('tiproxy_servers', '10.0.1.4'), '10.0.1.4', 'failed', 0, 0],
    ['the only TiFlash', withServers('tiflash_servers', '10.0.1.21'), '10.0.1.21', 'warning', 0, 1],
    ['the only TiCDC', withServers('cdc_servers', '10.0.1.4'), '10.0.1.4', 'warning', 0, 1],
    ['one of two TiCDC', withServers('cdc_servers', '10.0.1.4', '10.0.2.4'), '10.0.1.4', 'ok', 0, 1],
    ['a zone if no file gives the zones of PD', withServers('pd_servers', '10.9.0.21', '10.9.0.22', '10.9.0.23'), 'zone=z1', 'unknown', 0, 1],
  ];
  for (const [what, layout, stop, status, offline, waveCount] of rows)
    it(`of ${what} has the mark ${status}`, () => {
      const { outcome, together, waves, errors } = planned(filesOf(layout), { stop: [stop] });
      const answer = { failed: 'unsafe', unknown: 'unknown' }[status] ?? 'safe';
      assert.deepEqual(
        [outcome.status, together?.answer, waves.length],
        [status, answer, waveCount],
        `${outcome.headline} ${errors}`,
      );
      assert.ok(
        Math.abs((together?.unavailable ?? -1) - offline) <= offline / 10,
        `${together?.unavailable}`,
      );
    });

  // biome-ignore format: a table
  for (const [what, layout, stop] of [
    ['one store while PD empties another zone', removing([9, 10, 11, 12]), '10.0.2.11'],
    ['a zone while another keeps some stores', removing([9]), 'zone=z2'],
    ['a zone that isolation-level keeps at one replica', removing([9, 10, 11, 12], { 'replication.isolation-level': 'zone' }), 'zone=z2'],
  ] as const)
    it(`of ${what} is safe`, () => {
      assert.equal(planned(filesOf(layout), { stop: [stop] }).together?.answer, 'safe');
    });

  it('of a named store leaves the other processes of its machine running', () => {
    const files = filesOf(withServers('tidb_servers', '10.0.1.11'));
    assert.equal(planned(files, { stop: ['10.0.1.11'] }).together?.answer, 'unsafe');
    assert.deepEqual(
      planned(files, { stop: ['store=10.0.1.11:20160'] }).waves.map(({ nodes }) => nodes),
      [['10.0.1.11:20160']],
    );
  });

  // Each store keeps 20 MB/s ÷ 4 of log: 13.5 GB in 45 min, and 864 GB in 48 h. It has 100 GB free.
  for (const [forMs, isShort] of [
    [45 * minute, false],
    [48 * 60 * minute, true],
  ] as const)
    it(`of a zone for ${forMs / minute} min ${isShort ? 'fills' : 'does not fill'} the disks with Raft log`, () => {
      const observed = { ingest: '20 MB/s', storeUsed: '300 GB' };
      const plan = {
        hardware: { default: { ...hardware.default, disk: '400 GB' } },
        workload: { growth: '0 %/year' },
        observed,
      };
      const { outcome } = planned(filesOf({ plan }), { stop: ['zone=z1'], forMs });
      assert.equal(
        outcome.conditions.some(({ what }) => what === 'disks'),
        isShort,
        outcome.headline,
      );
    });

  for (const [what, from, to] of [
    ['a misspelt section', 'tidb_servers:', 'tidb_server:'],
    ['a bracket that is never closed', 'host: 10.0.3.3', 'host: [10.0.3.3'],
  ] as const)
    it(`is never safe with ${what} in the topology`, () => {
      const files = filesOf().map((file) => ({ ...file, text: file.text.replace(from, to) }));
      const answer = maintenance(files, { stop: ['10.0.1.11'] });
      assert.ok(!answer.ok || answer.result.together?.answer === 'unknown');
    });

  it('is never safe beside a file that cannot be read', () => {
    const cut = { ...savedStores(1200), text: savedStores(1200).text.slice(0, 900) };
    const answer = maintenance(filesOf({ others: [cut] }), { stop: ['10.0.1.11'] });
    assert.ok(!answer.ok || answer.result.together?.answer === 'unknown');
  });

  for (const [options, problem] of [
    [{ stop: ['10.0.1.11,10.0.2.111'] }, /no machine “10\.0\.2\.111”\. Did you mean 10\.0\.2\.11, /],
    [{ stop: ['machine=10.0.1.111'] }, /Did you mean 10\.0\.1\.11, /],
    [{ stop: ['zone=z4'] }, /no zone “z4”\. Available: z1, z2, z3/],
    [{ stop: ['link=z1:z2'] }, /^A link cannot be stopped/],
    [{ stop: ['s3'] }, /^S3 cannot be stopped/],
    [{ stop: [] }, /^Say what stops/],
    [{ stop: [' , '] }, /^Say what stops/],
    [{ forMs: 0 }, /"forMs" must be milliseconds above 0/],
  ] as const)
    it(`refuses ${JSON.stringify(options)}`, () => {
      const answer = maintenance(filesOf(), options);
      assert.match(answer.ok ? 'an answer' : answer.problem, problem);
    });
});

describe('the waves of all machines', () => {
  // biome-ignore format: a table
  const rows: readonly [what: string, layout: Layout, sizes: readonly number[]][] = [
    ['three zones', {}, [7, 7, 7]],
    ['five replicas in three zones', five, [7, 7, 7]],
    ['a guessed load', guessed, [7, 7, 7]],
    ['TiDB at 70 %, one at a time', measured('70 %'), [6, 6, 6, 1, 1, 1]],
    ['a table in z3, whose stores go singly', pinned, [7, 7, 3, 2, 1, 1]],
    // The 9 machines of PD and TiDB join the waves of the 12 stores.
    ['no location-labels', unlabelled, [3, 3, 3, 2, 2, 2, 1, 1, 1, 1, 1, 1]],
    ['five replicas on nine stores without location-labels', { stores: 3, pd: { ...five.pd, ...unlabelled.pd } }, [5, 4, 4, 3, 2]],
  ];
  for (const [what, layout, sizes] of rows)
    it(`are ${sizes.length} with ${what}`, () => {
      const { waves, blocked } = planned(filesOf(layout));
      assert.deepEqual([waves.map(({ machines }) => machines.length), blocked], [sizes, []]);
    });

  it('keep a TiFlash and a TiCDC up, even if all of them stand in one zone', () => {
    const sections = {
      tiflash_servers: hostsOf('10.0.1.21', '10.0.1.22'),
      cdc_servers: hostsOf('10.0.1.4', '10.0.1.5'),
    };
    const { waves } = planned(
      filesOf({ sections, plan: { workload: { tables: [{ name: 'a', size: '1 GB', tiflash: 2 }] } } }),
    );
    assert.deepEqual(
      waves.map(({ status }) => status),
      ['ok', 'ok', 'ok'],
    );
  });

  it('are none if data is offline already', () => {
    const { outcome, waves } = planned(filesOf(), { down: ['10.0.1.11,10.0.2.11'] });
    assert.deepEqual([outcome.headline, waves], ['Stop nothing now', []]);
    assert.match(outcome.reason ?? '', /^Even without a stop, 6\.3.% of the Regions/);
  });

  it('divide servers evenly whose load is unknown', () => {
    const { waves } = planned(filesOf(), { stop: inEachZone(2, 3) });
    assert.deepEqual(
      waves.map(({ machines }) => machines.length),
      [3, 3],
    );
  });

  // The limit is two thirds of max-store-down-time, and the new value is one and a half times the stop.
  for (const [present, minutes, raised] of [
    ['30m', 19, undefined],
    ['30m', 20, 40],
    ['30m', 45, 70],
    ['2h', 45, undefined],
  ] as const)
    it(`raise a max-store-down-time of ${present} to ${raised} for ${minutes} min`, () => {
      const { waves } = planned(filesOf({ pd: { 'schedule.max-store-down-time': present } }), {
        forMs: minutes * minute,
      });
      assert.equal(
        /set max-store-down-time (\d+)m/.exec(JSON.stringify(waves[0]?.steps))?.[1],
        raised?.toString(),
      );
    });
});

describe('the cure for a blocked machine', () => {
  const twoOnEach = (labelsOf: (host: string) => object) => ({
    tikv_servers: inEachZone(11).flatMap((host) =>
      [0, 1].map((index) => ({
        host,
        port: 20160 + index,
        status_port: 20180 + index,
        data_dir: `/data${index}/kv`,
        config: labelsOf(host),
      })),
    ),
  });
  // biome-ignore format: a table
  const rows: readonly [cure: RegExp, blocked: Layout, cured: Layout][] = [
    [/three PD members/, withServers('pd_servers', '10.0.1.1', '10.0.2.1'), {}],
    [/Add a TiDB on another machine/, withServers('tidb_servers', '10.0.1.2'), withServers('tidb_servers', '10.0.1.2', '10.0.1.3')],
    [/Keep three replicas/, { pd: { 'replication.max-replicas': 2 } }, {}],
    [/same `host` label/, { ...unlabelled, sections: twoOnEach(() => ({})) },
      { pd: { 'replication.location-labels': ['host'] }, sections: twoOnEach((host) => ({ 'server.labels': { host } })) }],
    [/Bring back 10\.0\.2\.11:20160/, { others: [savedStores(1200, { 5: 300 })] }, { others: [savedStores(1200)] }],
    [/until PD has rebuilt/, { others: [savedStores(1200, { 5: 300 })] }, { others: [savedStores(1200, { 5: 0 })] }],
    [/10\.0\.2\.11:20160 to catch up/, lagging('pending'), { others: [savedStores(64), savedRegions(0, 'pending')] }],
    [/a time with less load/, measured('90 %'), measured('40 %')],
  ];
  for (const [cure, blocked, cured] of rows)
    it(`${cure.source} frees it`, () => {
      assert.match(planned(filesOf(blocked)).blocked[0]?.reason ?? 'none is blocked', cure);
      assert.deepEqual(planned(filesOf(cured)).blocked, []);
    });
});
