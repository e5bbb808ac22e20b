import { strict as assert } from 'node:assert';
import { wholeFiles } from '#core/commands/library/pasted';
import { importFiles } from '#core/generate/import/import';
import { check, type InputFile, type Outcome, simulate, size, survive, why } from '#core/index';
import { describeCluster } from '#core/model/description/describe';
import type { Standings } from '#core/model/description/facts';
import { surviveSummary } from '#core/present/summaries/survive';
import { openWorkspace } from '#core/workspace/workspace';

const file = (path: string, text: string | object): InputFile => ({
  path,
  text: typeof text === 'string' ? text : JSON.stringify(text, undefined, 2),
});
const inState = (one: InputFile): InputFile => ({ ...one, path: `state/${one.path}`, state: true });
const hosts = ['10.1.0.1', '10.1.0.2', '10.1.0.3'];
const ports = { pd: [2379, 2380], tidb: [4000, 10_080], tikv: [20_160, 20_180] };

/** Three machines with a PD, a TiDB and a TiKV each. `states` are those of the last machine, by component. */
function display(states: Record<string, string> = {}): InputFile {
  const instances = Object.entries(ports).flatMap(([role, own]) =>
    hosts.map((host, at) => {
      const status = (at === 2 && states[role]) || 'Up';
      return { id: `${host}:${own[0]}`, role, host, ports: own.join('/'), status };
    }),
  );
  return file('display.json', {
    cluster_meta: { cluster_name: 'shop', cluster_version: 'v8.5.0' },
    instances,
  });
}

interface StoreRow {
  readonly state?: string;
  readonly labels?: Record<string, string>;
  readonly regions?: number;
  readonly leaders?: number;
}

function stores(rows: readonly StoreRow[], path = 'stores.json'): InputFile {
  const listed = rows.map(({ state = 'Up', labels = {}, regions = 0, leaders = 0 }, at) => ({
    store: {
      id: at + 1,
      address: `10.1.0.${at + 1}:${labels.engine ? 3930 : 20_160}`,
      state_name: state,
      labels: Object.entries(labels).map(([key, value]) => ({ key, value })),
    },
    status: { region_count: regions, leader_count: leaders },
  }));
  return file(path, { count: listed.length, stores: listed });
}

const topology = file(
  'topology.yaml',
  Object.keys(ports)
    .map((role) => `${role}_servers:\n${hosts.map((host) => `  - host: ${host}\n`).join('')}`)
    .join(''),
);
const replication = file('replication.json', { 'max-replicas': 1, 'location-labels': '' });
const schedule = file('schedule.json', { 'max-store-down-time': '2h0m0s', 'leader-schedule-limit': 4 });
const zoned = stores(
  ['a', 'a', 'b', 'b', 'c', 'c'].map((zone, at) => ({ labels: { host: `h${at}`, zone, disk: 'ssd' } })),
);
const withTiflash = stores([{}, {}, {}, { labels: { engine: 'tiflash' }, regions: 40 }]);

function resultOf<T>(answer: Outcome<T>): T {
  assert.ok(answer.ok, answer.ok ? '' : answer.problem);
  return answer.result;
}

function importOf(...files: InputFile[]) {
  const answer = importFiles(files, { language: 'en' });
  assert.ok(answer.ok);
  return answer.result;
}

/** The files that an import writes. */
const written = (...files: InputFile[]): InputFile[] =>
  wholeFiles(importOf(...files)).map((one) =>
    one.path.startsWith('state/') ? { ...one, state: true } : one,
  );

function described(files: readonly InputFile[]) {
  const { clusters, plans } = openWorkspace(files);
  assert.ok(clusters[0]);
  return describeCluster(clusters[0], plans.get(clusters[0]));
}

const codesIn = (files: readonly InputFile[]) =>
  resultOf(check(files)).files.flatMap(({ findings }) => findings.map(({ code }) => code));
const edited = (files: readonly InputFile[], edit: (text: string) => string) =>
  files.map((one) => (one.path === 'topology.yaml' ? { ...one, text: edit(one.text) } : one));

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
      'display that could not ask a store',
      () => written(display({ tikv: 'N/A' })),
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
      const { standings } = described(files());
      assert.deepEqual(standings, { ...standings, ...wanted });
    });
  }

  it('silences no rule, and finds nothing wrong with what it did not see', () => {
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

  it('reports the same thing once it is known', () => {
    const files = [
      ...written(zoned),
      inState(file('config.json', { 'max-replicas': 3, 'location-labels': '' })),
    ];
    assert.ok(codesIn(files).includes('labels/missing-location-labels'));
  });

  it('takes the stores’ labels for the location labels, and says so', () => {
    assert.deepEqual(described(written(zoned)).levels, ['zone', 'host']);
    const assumptions = resultOf(survive([zoned])).assumptions.join('\n');
    assert.match(assumptions, /location-labels are unknown.*zone, host/);
    assert.doesNotMatch(assumptions, /not among|settings of this file/);
  });

  it('takes the number of copies from the counts of peers and leaders', () => {
    const alone = stores([1, 2, 3].map(() => ({ regions: 100, leaders: 100 })));
    assert.equal(described(written(alone)).view.config.replication.maxReplicas, 1);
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
    ['in a folder of dumps', (parts) => [topology, ...parts.map(inState)]],
  ];
  for (const [what, files] of rows) {
    it(`both count, ${what}, in either order`, () => {
      for (const parts of [
        [schedule, replication],
        [replication, schedule],
      ]) {
        const { config } = described(files(parts)).view;
        assert.deepEqual([config.replication.maxReplicas, config.schedule.maxStoreDownMs], [1, 7_200_000]);
        assert.ok(!codesIn(files(parts)).includes('state/wrong-dump'));
      }
    });
  }

  it('both count where they are named beside a topology', () => {
    assert.equal(resultOf(survive([topology, schedule, replication])).replicas, 1);
  });

  it('a section that no file has is not written', () => {
    assert.doesNotMatch(written(display(), schedule)[0]?.text ?? '', /max-replicas: /);
  });
});

describe('a node that a file shows as down', () => {
  const up = stores([{}, {}, {}], 'up.json');
  const silent = stores([{}, {}, { state: 'Disconnected' }]);
  const pods = file(
    'pods.txt',
    [
      'NAME            READY   STATUS             RESTARTS   AGE',
      ...['pd-0', 'tidb-0', 'tikv-0', 'tikv-1'].map(
        (pod) => `${`shop-${pod}`.padEnd(16)}1/1     Running            0          9d`,
      ),
      'shop-tikv-2     0/1     CrashLoopBackOff   7          9d',
      '',
    ].join('\n'),
  );
  const rows: [string, InputFile[], string[]][] = [
    ['none', [display(), up], []],
    ['a store that TiUP could not ask', [display({ tikv: 'N/A' })], []],
    ['a store that leaves', [display({ tikv: 'Pending Offline' })], []],
    [
      'a machine',
      [display({ pd: 'Down', tidb: 'Down', tikv: 'Disconnected' })],
      ['10.1.0.3:2379', '10.1.0.3:4000', '10.1.0.3:20160'],
    ],
    ['a store that PD’s dump has as up', [display({ tikv: 'Down' }), up], ['10.1.0.3:20160']],
    ['a store that only the dump has as down', [display({ tikv: 'N/A' }), silent], ['10.1.0.3:20160']],
    ['a store in one of two dumps', [up, silent], ['10.1.0.3:20160']],
    ['a Pod', [pods], ['shop-tikv-2']],
  ];
  for (const [what, files, wanted] of rows) {
    it(`${what}, whichever file comes first`, () => {
      for (const ordered of [files, files.toReversed()]) {
        const imported = written(...ordered);
        assert.deepEqual(
          described(imported).nodes.flatMap(({ id, isDown }) => (isDown ? id : [])),
          wanted,
        );
        const found = codesIn(imported).filter((code) => /^state\/(?:node-down|store-not-up)/.test(code));
        if (wanted.length > 0) assert.equal(found.length, wanted.length);
      }
    });
  }

  it('makes the loss of another machine unsafe, with or without a topology', () => {
    const answer = (...files: InputFile[]) => resultOf(survive(files, { require: 'machine' })).safety?.answer;
    assert.equal(answer(topology, display()), 'safe');
    for (const role of ['pd', 'tikv']) {
      assert.equal(answer(display({ [role]: 'Down' })), 'unsafe');
      assert.equal(answer(topology, display({ [role]: 'Down' })), 'unsafe');
    }
    assert.equal(answer(topology, silent), 'unsafe');
  });

  it('is down in a simulation, and is named by size', () => {
    const files = [display({ tikv: 'Down' })];
    assert.equal(resultOf(simulate(files, { fail: 'store=10.1.0.1:20160' })).verdict.ok, false);
    assert.match(resultOf(size(files)).assumptions.join('\n'), /down: 10\.1\.0\.3:20160/);
  });

  it('stops PD’s scheduling, if most members are', () => {
    const files = edited([topology], (text) =>
      text.replace(/(10\.1\.0\.[12])\n/g, '$1 # regionwise: state=Down\n'),
    );
    assert.match(resultOf(why(files)).outcome.headline, /PD has no majority/);
    const { sentence = '' } = resultOf(survive(files, { require: 'machine' })).safety ?? {};
    assert.match(sentence, /Already down: pd-.*:4000.*:20160/);
  });

  it('is up again once its comment is deleted', () => {
    const files = edited(written(display({ tikv: 'Down' })), (text) =>
      text.replace('# regionwise: state=Down', ''),
    );
    assert.ok(described(files).nodes.every(({ isDown }) => !isDown));
  });

  it('a store that cannot leave has a next step', () => {
    for (const options of [{}, { store: '10.1.0.3:20160' }]) {
      const { next } = resultOf(why([display({ tikv: 'Pending Offline' })], options));
      assert.match(next.map(({ title }) => title).join(' '), /Add a store.*cancel its removal/);
    }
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
  it('leave their whole bundle out', () => {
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
  it('is no mistake', () => {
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
    const { notes } = surviveSummary(answer.result, { language: 'en' });
    assert.match(notes[0]?.text ?? '', /^Already down: 10\.1\.0\.3:4000.*10\.1\.0\.3:20160/);
  });
});
