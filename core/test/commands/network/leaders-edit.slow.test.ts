import { strict as assert } from 'node:assert';
import { readFileSync } from 'node:fs';
import { leaderRulesOf } from '#core/generate/new/leader-files';
import { compare, type InputFile, network } from '#core/index';
import { queueReason } from '#core/present/summaries/compare/waits';
import { sitedFiles } from '../../model/network/sited';

/** Returns the rules for a layout such as `t:1,1 o:1,1 s:1`, which gives the stores of each zone of each region. */
function rulesFor(layout: string, copies: number, key: string, value: string): string {
  const stores = layout.split(' ').flatMap((part) => {
    const [region = '', counts = ''] = part.split(':');
    return counts.split(',').flatMap((count, index) =>
      Array.from({ length: Number(count) }, (_, host) => ({
        region,
        zone: `${region}${index + 1}`,
        host: `h${host}`,
      })),
    );
  });
  const cluster = {
    copies,
    stores,
    locationLabels: ['region', 'zone', 'host'],
    isolationLevel: '',
    survived: undefined,
  };
  return leaderRulesOf(cluster, { leader: { key, value } })
    .map(({ count, role, labelConstraints }) =>
      [count, role, ...labelConstraints.map(({ op, values }) => `${op === 'in' ? '+' : '-'}${values}`)].join(
        ' ',
      ),
    )
    .join(', ');
}

describe('the rules of the edit leaders', () => {
  // biome-ignore format: a table
  const rows: readonly [layout: string, copies: number, place: string, rules: string][] = [
    ['t:1,1 o:1,1 s:1', 5, 'region=t', '2 voter +t, 3 follower -t'],
    ['t:3,3 o:3,3 s:3', 5, 'region=t', '2 voter +t, 3 follower -t'],
    ['t:3,3 o:3,3 s:3', 5, 'zone=t1', '1 leader +t1, 1 voter +t -t1, 3 follower -t'],
    // A second voter in the only zone of s would leave a zone elsewhere without one.
    ['t:3,3 o:3,3 s:3', 5, 'region=s', '1 leader +s, 4 voter -s'],
    ['t:3,3 o:3,3 s:3', 3, 'zone=t1', '1 leader +t1, 2 voter -t'],
    ['t:3 o:1 s:1', 5, 'region=t', '3 voter +t, 2 follower -t'],
    ['t:2,2,2', 3, 'zone=t1', '1 leader +t1, 2 voter -t1'],
    ['t:2,2,2', 5, 'zone=t1', '2 voter +t1, 3 follower -t1'],
    ['t:3,3', 3, 'zone=t1', '1 leader +t1, 2 voter -t1'],
    ['t:1,1,1,1,1', 5, 'zone=t1', '1 leader +t1, 4 voter -t1'],
  ];
  for (const [layout, copies, place, rules] of rows)
    it(`are ${rules} for ${copies} replicas on ${layout} with ${place}`, () => {
      const [key = '', value = ''] = place.split('=');
      assert.equal(rulesFor(layout, copies, key, value), rules);
    });

  it('keep all that five replicas survive, with region=t', () => {
    const sites = ['t/t1', 't/t2', 'o/o1', 'o/o2', 's/s1'];
    const files = sitedFiles({ sites, pd: ['replication.max-replicas: 5'] });
    const answer = compare(files, [], { edits: ['leaders region=t'] });
    assert.ok(answer.ok);
    const [today, proposal] = answer.result.options.map(({ survives }) =>
      survives.map(({ level, status }) => [level, status]),
    );
    assert.deepEqual(proposal, today);
  });
});

describe('the short wait beside the leaders', () => {
  const sites = ['a', 'b', 'c'];
  const planOf = (cpu: number) => `workload: { qps: 20000 }
observed: { storeUsed: 400 GB, tidbCpu: ${cpu} %, tikvCpu: 10 % }
hardware: { default: { cpu: 16, memory: 64 GiB, disk: 2 TB } }
network: { zone: 6 ms }`;
  const spread = (cpu: number) => sitedFiles({ sites, plan: planOf(cpu) });
  const ruled = (cpu: number) =>
    sitedFiles({
      sites,
      plan: planOf(cpu),
      rules: [
        ['leader', 1, 'a'],
        ['voter', 2, 'b', 'c'],
      ],
    });
  const answerTo = (files: InputFile[]) => {
    const answer = network(files);
    assert.ok(answer.ok);
    return answer.result;
  };

  // One of three servers needs three times the mean.
  for (const [cpu, isOverloaded, tag = ''] of [
    [45, true],
    [15, false, ' @all'],
  ] as const)
    it(`is judged with the load of one TiDB of three that are ${cpu} % busy${tag}`, () => {
      const { advice } = answerTo(spread(cpu));
      assert.equal(/135 %.*add TiDB/.test(`${advice?.price}`), isOverloaded);
      assert.equal(answerTo(ruled(cpu)).outcome.status, isOverloaded ? 'warning' : 'ok');
      const edited = compare(spread(cpu), [], { edits: [`${advice?.edit}`] });
      const byHand = compare(spread(cpu), [ruled(cpu)]);
      assert.ok(edited.ok && byHand.ok);
      assert.equal(edited.result.outcome.status === 'failed', isOverloaded);
      assert.equal(byHand.result.outcome.status !== 'ok', isOverloaded);
      const { headline, reason } = edited.result.outcome;
      assert.match(`${headline} ${reason}`, /\b20 ms to 6\.7 ms/);
    });

  it('says why a write is slower although its wait on the network is shorter', () => {
    const files = ['topology.yaml', 'topology.plan.yaml'].map((path) => ({
      path,
      text: readFileSync(`samples/three-zones/${path}`, 'utf8'),
    }));
    for (const [edits, isSlower] of [
      [['leaders zone=z1'], true],
      [['leaders zone=z1', 'add 2 tidb zone=z1'], false],
    ] as const) {
      const answer = compare(files, [], { edits });
      assert.ok(answer.ok);
      assert.equal(queueReason(answer.result) !== undefined, isSlower);
    }
  });

  for (const [other, cpu] of [
    ['replicas 1', 45],
    ['remove 1 pd', 15],
  ] as const)
    it(`stays in the verdict beside “${other}”, at ${cpu} % of TiDB’s CPU`, () => {
      const answer = compare(spread(cpu), [], { edits: [other, 'leaders zone=a'] });
      assert.ok(answer.ok);
      const { headline, reason } = answer.result.outcome;
      assert.match(`${headline} ${reason}`, /\b20 ms to \d/);
    });
});
