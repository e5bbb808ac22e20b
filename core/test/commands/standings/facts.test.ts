import { strict as assert } from 'node:assert';
import { type InputFile, simulate, survive, why } from '#core/index';
import type { Standings } from '#core/model/description/facts';
import { composeScreen } from '#core/present/screen';
import { surviveSummary } from '#core/present/summaries/survive';
import {
  codesIn,
  descriptionOf,
  display,
  edited,
  file,
  hosts,
  importOf,
  inState,
  replication,
  resultOf,
  schedule,
  stores,
  topology,
  withTiflash,
  written,
  zoned,
} from './imports';

describe('the standing of facts, in the files that an import has written', () => {
  const defaultRule = { group_id: 'pd', id: 'default', start_key: '', end_key: '', role: 'voter', count: 5 };
  const rows: [string, () => InputFile[], Partial<Standings>][] = [
    [
      'a file of the user',
      () => [topology],
      { replicas: 'stated', storeStates: 'assumed', servers: 'stated' },
    ],
    [
      'display',
      () => written(display()),
      {
        replicas: 'unknown',
        locationLabels: 'unknown',
        storeLabels: 'unknown',
        storeStates: 'measured',
        serverStates: 'measured',
      },
    ],
    [
      'display without the state of a store',
      () => written(display({ tikv: '-' })),
      { storeStates: 'assumed' },
    ],
    [
      'the schedule section',
      () => written(display(), schedule),
      { replicas: 'unknown', locationLabels: 'unknown' },
    ],
    [
      'both sections',
      () => written(display(), schedule, replication),
      { replicas: 'measured', locationLabels: 'measured' },
    ],
    [
      'a dump that is added later',
      () => [...written(display()), inState(replication)],
      { replicas: 'measured' },
    ],
    [
      'a setting that is written in later',
      () =>
        edited(
          written(display()),
          (text) => `${text}server_configs: { pd: { replication.max-replicas: 3 } }\n`,
        ),
      { replicas: 'stated', locationLabels: 'unknown' },
    ],
    [
      'the rules',
      () => written(display(), file('r.json', [defaultRule])),
      { replicas: 'measured', rules: 'measured' },
    ],
    [
      'stores',
      () => written(zoned),
      { storeLabels: 'measured', members: 'unknown', servers: 'unknown', rules: 'assumed' },
    ],
    ['a TiFlash with Regions', () => written(withTiflash), { rules: 'unknown' }],
  ];
  for (const [what, files, wanted] of rows) {
    it(what, () => {
      const { standings } = descriptionOf(files());
      assert.deepEqual(standings, { ...standings, ...wanted });
    });
  }

  it('silences no rule, and reports nothing about facts that the import did not see', () => {
    for (const files of [
      written(zoned),
      written(withTiflash),
      [
        ...written(display()),
        inState(stores([{ labels: { zone: 'a' } }, { labels: { zone: 'b' } }, { labels: { zone: 'c' } }])),
      ],
    ]) {
      assert.doesNotMatch(files[0]?.text ?? '', /regionwise-disable/);
      assert.deepEqual(codesIn(files), []);
    }
  });

  it('reports the mistake once the fact is known', () => {
    const files = [
      ...written(zoned),
      inState(file('config.json', { 'max-replicas': 3, 'location-labels': '' })),
    ];
    assert.ok(codesIn(files).includes('labels/missing-location-labels'));
  });

  it('infers the location labels from the stores’ labels, and says so', () => {
    assert.deepEqual(descriptionOf(written(zoned)).levels, ['zone', 'host']);
    const assumptions = resultOf(survive([zoned])).assumptions.join('\n');
    assert.match(assumptions, /location-labels are unknown.*zone, host/);
    assert.doesNotMatch(assumptions, /not among|settings of this file/);
  });

  for (const [copies, wanted] of [
    [1, 3],
    [2, 3],
    [3, 3],
    [5, 5],
  ] as const)
    it(`takes ${copies} peers for each leader to mean that PD wants ${wanted}, and judges the copies that exist`, () => {
      const files = written(stores([1, 2, 3, 4, 5].map(() => ({ regions: 100 * copies, leaders: 100 }))));
      assert.equal(descriptionOf(files).view.config.replication.maxReplicas, wanted);
      const { outcome, overall } = resultOf(why(files));
      const losses = [resultOf(survive(files)), resultOf(simulate(files, { fail: `machine=${hosts[0]}` }))];
      const isShort = copies < wanted;
      // The list has no sizes, so it cannot show that nothing else is odd. Nor is it known what PD wants.
      assert.deepEqual(
        [outcome.status, outcome.decidedBy === 'replicas', overall?.regions.well === 0],
        ['unknown', isShort, isShort],
      );
      for (const {
        outcome: { status, headline },
      } of losses) {
        assert.equal(status === 'failed', isShort, headline);
        // Each of the five stores holds a fifth of the copies.
        if (isShort) assert.match(headline, new RegExp(`${20 * copies}\\s%`));
      }
    });

  it('asks for the rules of TiFlash, and does not say that none uses it', () => {
    const { missing } = importOf(withTiflash).result;
    assert.ok(missing.every(({ command }) => command !== ''));
    assert.ok(missing.some(({ command }) => command === 'pd-ctl config placement-rules show'));
    const { outcome, store } = resultOf(why([withTiflash], { store: '4' }));
    assert.deepEqual([outcome.status, store?.takesPeers], ['unknown', []]);
    const peers = [1, 2, 3, 4].map((id) => ({ id: 10 + id, store_id: id, role: id === 4 ? 1 : 0 }));
    const regions = file('r.json', {
      regions: [{ id: 7, start_key: '', end_key: '', peers, leader: peers[0] }],
    });
    assert.doesNotMatch(resultOf(why([withTiflash, regions], { region: '7' })).verdict.sentence, /orphan/);
  });
});

describe('two parts of PD’s settings', () => {
  const rows: [string, (parts: InputFile[]) => InputFile[]][] = [
    ['imported', (parts) => written(display(), ...parts)],
    ['in a folder of pd-ctl output', (parts) => [topology, ...parts.map(inState)]],
  ];
  for (const [what, files] of rows) {
    it(`both count, ${what}, in either order`, () => {
      for (const parts of [
        [schedule, replication],
        [replication, schedule],
      ]) {
        const { config } = descriptionOf(files(parts)).view;
        assert.deepEqual([config.replication.maxReplicas, config.schedule.maxStoreDownMs], [1, 7_200_000]);
        assert.ok(!codesIn(files(parts)).includes('state/wrong-dump'));
      }
    });
  }

  it('are both used if they are given with a topology', () => {
    assert.equal(resultOf(survive([topology, schedule, replication])).replicas, 1);
  });

  it('a section that no dump has is not written', () => {
    assert.doesNotMatch(written(display(), schedule)[0]?.text ?? '', /max-replicas: /);
  });
});

describe('the counts of Regions', () => {
  it('decide the shares: two stores with a and b of n Regions share a + b − n', () => {
    const counts = [980, 900, 920, 200];
    const dump = stores(counts.map((regions) => ({ regions, leaders: 250 })));
    const { levels } = resultOf(survive([dump], { all: true }));
    const share = (other: string) =>
      levels[0]?.failures.find(({ domains }) => `${domains}` === `machine=10.1.0.1,machine=${other}`)
        ?.unavailable ?? 0;
    assert.ok(Math.abs(share('10.1.0.2') - 0.88) < 0.05, `${share('10.1.0.2')}`);
    assert.ok(Math.abs(share('10.1.0.4') - 0.18) < 0.05, `${share('10.1.0.4')}`);
  });
});

describe('rules that PD would refuse', () => {
  it('cause their whole bundle to be ignored', () => {
    const rule = { group_id: 'pd', start_key: '', end_key: '', role: 'voter' };
    const elsewhere = [{ key: 'zone', op: 'in', values: ['moon'] }];
    const rules = [
      { ...rule, id: 'default', count: 1 },
      { ...rule, id: 'far', count: 1, label_constraints: elsewhere },
    ];
    const bundle = file('rules.json', [{ group_id: 'pd', rules }]);
    assert.equal(resultOf(why([topology, bundle])).outcome.status, 'warning');
    const { replicas, verdict } = resultOf(survive([topology, bundle]));
    assert.equal(replicas, 3);
    assert.match(verdict, /PD refuses the rules of rules\.json \(a rule matches no store\)/);
  });

  it('lose no data of a policy that no store matches', () => {
    const policy = file('p.sql', 'CREATE PLACEMENT POLICY far CONSTRAINTS="[+zone=moon]";');
    const { outcome } = resultOf(simulate([topology, policy], { fail: 'tidb=10.1.0.1:4000' }));
    assert.notEqual(outcome.status, 'failed');
  });
});

describe('a plan that is only a comment', () => {
  it('gives no finding', () => {
    assert.ok(
      !codesIn([topology, file('topology.plan.yaml', '# To be filled in.\n')]).includes('plan/not-a-plan'),
    );
    assert.ok(
      codesIn([topology, file('topology.plan.yaml', '# Mine.\ncolour: red\n')]).includes('plan/not-a-plan'),
    );
  });
});

describe('two stores on a machine whose labels were not seen', () => {
  const shown = (machines: number, state: string) =>
    file('display.json', {
      cluster_meta: { cluster_name: 'shop', cluster_version: 'v8.5.0' },
      instances: [
        ...['pd', 'tidb'].flatMap((role) =>
          [1, 2, 3].map((at) => {
            const port = role === 'pd' ? 2379 : 4000;
            return {
              id: `10.2.0.${at}:${port}`,
              role,
              host: `10.2.0.${at}`,
              ports: `${port}/${port + 1}`,
              status: 'Up',
            };
          }),
        ),
        ...hosts.slice(0, machines).flatMap((host, at) =>
          [20_160, 20_161].map((port) => {
            const status = at === 1 && port === 20_161 ? state : 'Up';
            return { id: `${host}:${port}`, role: 'tikv', host, ports: `${port}/${port + 20}`, status };
          }),
        ),
      ],
    });
  const rows = [
    [3, 'Up', 'unknown'],
    [3, 'Down', 'failed'],
    [2, 'Up', 'failed'],
  ] as const;
  for (const [machines, state, status] of rows) {
    it(`${machines} machines, one store ${state}: ${status} in every answer`, () => {
      const files = [shown(machines, state)];
      const answers = [
        survive(files),
        survive(files, { require: 'host' }),
        simulate(files, { fail: 'machine=10.1.0.1', untilMs: 120_000 }),
      ];
      assert.deepEqual(
        answers.map((answer) => answer.ok && answer.result.outcome.status),
        [status, status, status],
      );
    });
  }
});

describe('a table whose placement policy no file defines', () => {
  const schema = file('schema.sql', 'CREATE TABLE t (id BIGINT PRIMARY KEY) PLACEMENT POLICY=east;');
  const rows = [
    ['one store a machine', [display()], 'ok'],
    [
      'two stores a zone',
      [zoned, file('replication.json', { 'max-replicas': 3, 'location-labels': 'zone,host' })],
      'unknown',
    ],
  ] as const;
  for (const [name, files, status] of rows) {
    it(`${name}: the quorums are ${status}, and rest on the policy`, () => {
      const answer = survive([...files, schema]);
      assert.ok(answer.ok);
      const quorums = answer.result.outcome.conditions.find(({ what }) => what === 'quorums');
      assert.equal(quorums?.status, status);
      assert.ok(quorums?.rests.includes('SHOW CREATE PLACEMENT POLICY'));
    });
  }
});

describe('the first screen of survive', () => {
  it('names the nodes that are down already', () => {
    const answer = survive([display({ tikv: 'Down', tidb: 'Down' })]);
    assert.ok(answer.ok);
    const { why } = composeScreen(surviveSummary(answer.result, { language: 'en' }), 'en', 'first');
    assert.match(why[0]?.text ?? '', /^With 10\.1\.0\.3:4000.*10\.1\.0\.3:20160/);
  });
});
