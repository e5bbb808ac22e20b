import { strict as assert } from 'node:assert';
import { wholeCluster } from '#core/commands/compare/files-to-write';
import { withEdits } from '#core/commands/compare/versions';
import { openToday, versionOf } from '#core/commands/open-proposal';
import { type InputFile, type NetworkOptions, type NetworkResult, network } from '#core/index';
import { formatOutcome } from '#core/model/results/outcome';
import { type Sited, sitedFiles } from '../../model/network/sited';
import { stated } from '../../stated';

const sites = ['bonn', 'mainz', 'oslo'];

/** A trip within a site takes next to no time, so that the figures can be redone by hand. */
const links = (far = 'oslo') => `network:
  host: 0.001 ms
  links:
    - { between: [bonn, mainz], roundTrip: 6 ms }
    - { between: [bonn, ${far}], roundTrip: 42 ms }
    - { between: [mainz, oslo], roundTrip: 48 ms }`;

const inBonn = `workload: { zone: bonn }\n${links()}`;

const rules: Sited['rules'] = [
  ['leader', 1, 'bonn'],
  ['voter', 2, 'mainz', 'oslo'],
];

function answerTo(files: readonly InputFile[], options?: NetworkOptions): NetworkResult {
  const answer = network(files, options);
  assert.ok(answer.ok);
  return answer.result;
}

describe('network', () => {
  it('says what the waits leave out', () => {
    const { assumptions } = answerTo(sitedFiles({ sites, plan: inBonn }));
    for (const leftOut of ['retries', 'lock conflicts', 'stale reads', 'TiFlash', 'look-ups of Regions'])
      assert.match(assumptions.join('\n'), new RegExp(`leave out .*${leftOut}`));
  });

  const verdicts: readonly [Sited, down: string[], string][] = [
    // A leader is (0 + 6 + 42) / 3 = 16 ms away, and its majority (6 + 6 + 42) / 3 = 18 ms further.
    [{ sites, plan: inBonn }, [], '✓ From bonn, a read waits 40 ms on the network, and a write 74 ms'],
    [
      { sites, plan: inBonn, rules },
      ['zone=mainz'],
      '✓ Without zone mainz, a read waits <0.1 ms on the network, and a write 42 ms',
    ],
    [
      { sites, plan: inBonn },
      ['zone=mainz', 'zone=oslo'],
      '✕ All data is offline, because PD has no majority',
    ],
    // 2.5 and 4.5 trips of 0.2 ms.
    [{ sites: ['bonn'] }, [], '✓ A read waits 0.5 ms on the network, and a write 0.9 ms'],
    [{ sites, plan: links('olso') }, [], '? Cannot tell, because “olso” in the plan file is ignored'],
    [
      { sites, plan: 'network: { zone: far }' },
      [],
      '? Cannot tell: network.zone on line 1 of the plan file cannot be read',
    ],
  ];
  for (const [sited, down, verdict] of verdicts)
    it(`says ${verdict}`, () =>
      assert.equal(formatOutcome(answerTo(sitedFiles(sited), { down }).outcome), verdict));

  it('warns of a busy link', () => {
    const plan =
      'workload: { qps: 20k }\nnetwork: { links: [{ between: [bonn, oslo], bandwidth: 1 Mbit/s }] }';
    const { outcome } = answerTo(sitedFiles({ sites, plan }));
    assert.deepEqual([outcome.status, outcome.decidedBy], ['warning', 'links']);
  });

  it('keeps the longest assumed round trip in view', () => {
    const { outcome } = answerTo(sitedFiles({ sites: ['x/a', 'x/b', 'y/c'] }));
    assert.match(stated(outcome, 'assumes'), /between regions is assumed to take 30 ms/);
  });

  it('lists 12 of 15 sites, and says so @all', () => {
    const many = Array.from({ length: 15 }, (_, index) => `z${index}`);
    const answer = answerTo(sitedFiles({ sites: many, plan: 'workload: { zone: z9 }' }));
    assert.deepEqual(
      [answer.sites.length, answer.links.length, answer.leaders.length],
      [12, (12 * 11) / 2, 0],
    );
    assert.ok(answer.sites.some(({ site }) => site === 'z9'));
    assert.match(stated(answer), /has 15 sites\. Only 12 are listed/);
  });
});

describe('the advice on the leaders', () => {
  const regions = ['x/a', 'x/b', 'y/c', 'y/d', 'z/e'];
  const rows: readonly [string, Sited, edit: string | null | undefined, RegExp][] = [
    [
      'moves them to the application',
      { sites, plan: inBonn },
      'leaders zone=bonn',
      /^With the leaders in bonn, a write waits 6 ms\. The 2 TiKV in bonn then serve all reads\.$/,
    ],
    [
      'names its condition without workload.zone',
      { sites, plan: links() },
      'leaders zone=bonn',
      /waits 6 ms, if the application uses only the TiDB there\./,
    ],
    ['moves PD’s leader too', { sites, plan: inBonn, pdLeader: 'oslo' }, 'leaders zone=bonn', /waits 6 ms\./],
    [
      'names the CPU and the nodes that the site then needs',
      {
        sites,
        plan: `workload: { zone: bonn, qps: 100k, reads: 99 % }\nhardware: { default: { cpu: 8 } }\n${links()}`,
      },
      'leaders zone=bonn',
      /at about \d+ % of their CPU\. The cluster then needs \d+ TiKV instead of \d+\./,
    ],
    [
      'takes the whole region if one zone would lose the survival of a region',
      { sites: regions, plan: 'workload: { zone: a }' },
      'leaders region=x',
      /The 4 TiKV in x /,
    ],
    [
      'has no edit beside rules of the user’s own',
      { sites, plan: inBonn, rules: [['voter', 3, ...sites]] },
      null,
      /waits 6 ms\..* with a placement policy/,
    ],
    [
      'moves only PD’s leader if the others are in place',
      { sites, plan: inBonn, rules, pdLeader: 'oslo' },
      null,
      /^With PD’s leader in bonn.* 6 ms\..*leader_priority pd-10\.0\.1\.1-2379 5/,
    ],
    ['is absent if they are in place', { sites, plan: inBonn, rules }, undefined, /^$/],
    [
      'is absent for zones 1 ms apart',
      { sites, plan: 'workload: { zone: bonn }', pdLeader: 'oslo' },
      undefined,
      /^$/,
    ],
    ['is absent if a link is ignored', { sites, plan: links('olso') }, undefined, /^$/],
  ];
  for (const [title, sited, edit, words] of rows)
    it(title, () => {
      const { advice } = answerTo(sitedFiles(sited));
      const { sentence, price = [], byHand, commands = [] } = advice ?? {};
      assert.equal(advice?.edit, edit);
      assert.match([sentence, ...price, byHand, ...commands].filter(Boolean).join(' '), words);
    });

  it('is not outranked by a dump that names PD’s leader, also in the written files', () => {
    const members = [1, 2, 3].map((site) => ({
      name: `pd-10.0.${site}.1-2379`,
      member_id: site,
      peer_urls: [`http://10.0.${site}.1:2380`],
      client_urls: [`http://10.0.${site}.1:2379`],
    }));
    const text = JSON.stringify({
      header: { cluster_id: 1 },
      members,
      leader: members[2],
      etcd_leader: members[2],
    });
    const files = [
      ...sitedFiles({ sites, plan: inBonn }),
      { path: 'state/members.json', text, state: true as const },
    ];
    const { application, advice } = answerTo(files);
    // A timestamp from oslo takes 1.5 × 42 ms.
    assert.equal(Math.round(application?.writeMs ?? 0), 63 + 2 * 16 + 18);
    const today = openToday(files, { language: 'en' });
    assert.ok(today.ok && advice?.edit);
    const edited = withEdits(today.result, [advice.edit], 'en');
    assert.ok(edited.ok);
    const written = answerTo(wholeCluster(today.result, versionOf(today.result, edited.result), 'en').files);
    assert.deepEqual([advice.writeMs, written.application?.writeMs ?? 0].map(Math.round), [6, 6]);
    assert.equal(written.outcome.status, 'ok');
  });
});
