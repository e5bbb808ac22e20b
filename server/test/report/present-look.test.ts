import { strict as assert } from 'node:assert';
import { readFileSync } from 'node:fs';
import { once } from '#core/base/collections/remembered';
import type { ReportData } from '#core/model/results/report';
import { reportPage } from '#server/report/page';
import { reportData, textOf, topologyText } from './fixture';

/** Each square and chip of the first drawing below a mark: its classes, tooltip, fill in per cent and state. */
function drawn(data: ReportData, below = 'id="cluster-1-overview"'): { nodes: string[]; caption: string } {
  const page = reportPage(data);
  const [figure = ''] = /<figure class="topology.*?<\/figure>/s.exec(page.slice(page.indexOf(below))) ?? [];
  const node =
    /class="(?:store|chip) ([^"]+)" title="([^"&]+)[^"]*" data-node="\d+"(?: data-fill="(\d+)")?(?: data-state="(\w+)")?/g;
  return {
    nodes: [...figure.matchAll(node)].map(([, ...parts]) => parts.map((part) => part ?? '-').join(' | ')),
    caption: textOf(figure.slice(figure.indexOf('<figcaption'))),
  };
}

describe('the drawing of a running cluster', () => {
  const store = (zone: number, host: number, state: string, available: string) => ({
    store: {
      id: zone * 10 + host,
      address: `10.0.${zone}.${host}:20160`,
      state_name: state,
      labels: [
        { key: 'zone', value: `z${zone}` },
        { key: 'host', value: `h${zone}-${host}` },
      ],
    },
    status: { capacity: '1000GiB', available, region_count: 100 },
  });
  const stores = [
    store(1, 1, 'Up', '750GiB'),
    store(1, 2, 'Up', '150GiB'),
    store(2, 1, 'Down', '500GiB'),
    store(2, 2, 'Disconnected', '500GiB'),
    store(3, 1, 'Offline', '900GiB'),
    store(3, 2, 'Up', '500GiB'),
  ];
  const health = [1, 2, 3].map((zone) => ({
    name: `pd-10.0.${zone}.1-2379`,
    member_id: zone,
    client_urls: [`http://10.0.${zone}.1:2379`],
    health: zone !== 2,
  }));
  const state = { 'store.json': JSON.stringify({ count: 6, stores }), 'health.json': JSON.stringify(health) };

  it('shows what is down, and how full each disk was measured', () => {
    const { nodes, caption } = drawn(reportData(topologyText(3, 2), { state }));
    assert.deepEqual(
      nodes.filter((node) => !node.endsWith('- | -')),
      [
        'tikv | TiKV 10.0.1.1:20160 (disk 25 % full) | 25 | -',
        'tikv | TiKV 10.0.1.2:20160 (disk 85 % full) | 85 | low',
        'pd | PD 10.0.2.1:2379 (down) | - | failed',
        'tikv | TiKV 10.0.2.1:20160 (down, disk 50 % full) | 50 | failed',
        'tikv | TiKV 10.0.2.2:20160 (down, disk 50 % full) | 50 | failed',
        'tikv | TiKV 10.0.3.1:20160 (leaving, disk 10 % full) | 10 | impaired',
        'tikv | TiKV 10.0.3.2:20160 (disk 50 % full) | 50 | -',
      ],
    );
    assert.match(caption, /PD stops at 80 % impaired or leaving/);
  });

  it('keeps them down while another failure is simulated', () => {
    const data = reportData(topologyText(3, 2), { state, fail: 'store=10.0.3.2:20160' });
    const failed = drawn(data, 'class="simulation"').nodes.filter((node) => node.endsWith('failed'));
    assert.deepEqual(
      failed.map((node) => node.split(' ')[3]),
      ['10.0.2.1:2379', '10.0.2.1:20160', '10.0.2.2:20160', '10.0.3.2:20160'],
    );
  });
});

describe('the drawing of TiFlash with S3', () => {
  const plan = `workload:
  tables: [{ name: orders, rows: 1000000000, row: 500 B, tiflash: 2 }]
hardware: { default: { cpu: 32, memory: 128 GiB, disk: 1 TB } }
`;
  const data = once(() =>
    reportData(readFileSync('samples/disaggregated/topology.yaml', 'utf8'), { plan, fail: 'host=h1' }),
  );

  it('tells Write and Compute Nodes apart, and fills neither with the data', () => {
    const made = data();
    for (const { nodes } of [drawn(made), drawn(made, 'class="simulation"')]) {
      const looks = nodes.map((node) => node.replace(/ \S+:\d+| \| \S+$/g, '').replace(/\d+$/, 'filled'));
      assert.deepEqual([...new Set(looks.filter((look) => /^ti(kv|flash)/.test(look)))].sort(), [
        'tiflash compute | TiFlash Compute Node | -',
        'tiflash write | TiFlash Write Node | -',
        'tikv | TiKV | filled',
      ]);
    }
    assert.match(textOf(reportPage(made)), /TiFlash Write TiFlash Write TiFlash Compute/);
    assert.match(reportPage(made), /title="TiFlash Compute Node \S+&#10;32 cores · 128 GiB"/);
    const rows = textOf(reportPage(made)).match(/10\.7\.0\.3\d:9000 Up [^%]*? S3/g);
    assert.equal(rows?.length, 2, 'the table of stores has no share of a disk for a Write Node');
  });

  it('makes a button of S3 with its own answer, and draws it as failed only without S3', () => {
    const text = readFileSync('samples/disaggregated/topology.yaml', 'utf8');
    const page = reportPage(reportData(text, { plan, fail: 's3' }));
    const buttons = [...page.matchAll(/<button[^>]*class="bucket"[^>]*>/g)].map(([tag]) => tag);
    assert.deepEqual(
      buttons.map((tag) => tag.includes('data-state="failed"')),
      [false, true],
    );
    for (const tag of buttons) assert.match(tag, /data-node="(\d+)".* data-fail="s3" data-nodes="\1"/);
    assert.match(textOf(page), /Service\s*▲\s*TiFlash queries fail/);
  });

  it('draws S3 with its bytes where the plan has the tables, and only for Write Nodes @all', () => {
    const buckets = (made: ReportData) =>
      [...reportPage(made).matchAll(/<button[^>]*class="bucket".*?<\/button>/g)].map(([bucket]) =>
        textOf(bucket),
      );
    const [present, simulated] = buckets(data());
    assert.match(present ?? '', /^S3 [\d.]+ [GT]B in bucket “\S+” today$/);
    assert.equal(simulated, present);
    const unplanned = reportData(readFileSync('samples/disaggregated/topology.yaml', 'utf8'));
    assert.match(buckets(unplanned)[0] ?? '', /^S3 \S+ · size unknown$/);
    assert.deepEqual(buckets(reportData(topologyText(1, 1))), []);
  });
});
