import { strict as assert } from 'node:assert';
import { cached } from '#core/base/collections/maps';
import { render } from '#core/base/messages/message';
import { analyse } from '#core/check/analyse';
import { simulate } from '#core/commands/simulate';
import { survive } from '#core/commands/survive';
import { planKeys } from '#core/input/formats/plan/keys';
import { stepsOf } from '#core/input/formats/schema/key-spec';
import { someOf } from '../../../../../tools/mocha/runs';
import { size } from '../../../lazy-size/command';

const store = (at: number) =>
  `  - { host: 10.0.1.${at}, data_dir: /data1/tikv, numa_node: '3', config: { server.labels: { zone: z${at % 2}, host: h${at} } } }`;

const topology = `server_configs: { pd: { replication.location-labels: [zone, host] } }
pd_servers: [{ host: 10.0.1.1, data_dir: /data1/pd }, { host: 10.0.2.2, data_dir: /data1/pd }, { host: 10.0.2.3, data_dir: /data1/pd }]
tidb_servers: [{ host: 10.0.3.1 }, { host: 10.0.3.2 }]
tiflash_servers: [${[1, 2, 3].map((at) => `{ host: 10.0.4.${at}, data_dir: /data1/tiflash }`)}]
tiproxy_servers: [{ host: 10.0.5.1 }]
tikv_servers:
${[1, 2, 3].map(store).join('\n')}
`;

/** Where the example is the default, or is met by this cluster. */
const values: Readonly<Record<string, string>> = {
  version: 'v7.5.0',
  profile: 'textbook',
  'objectives.headroom': '40 %',
  'objectives.p99': '0.1 ms',
  'objectives.rto': '1 s',
  'hardware.tidb.cpu': '4',
  'hardware.tikv.cpu': '4',
  'hardware.tiflash.disks[].iops': '10',
  'hardware.tiflash.disks[].bandwidth': '2 MB/s',
  'network.host': '3 ms',
  'network.zone': '9 ms',
  'workload.tables[].primary': 'auto_increment',
  'workload.tables[].partitions': '8000',
};

/** The failures to simulate for the keys that only change a time. */
const failures: Readonly<Record<string, string>> = {
  'objectives.rto': 'zone=z0',
  'hardware.tiflash.disks[].iops': 'machine=10.0.4.1',
  'hardware.tiflash.disks[].bandwidth': 'machine=10.0.4.1',
};

const names: Readonly<Record<string, string>> = {
  hosts: '10.0.1.1',
  labels: 'zone',
  formulas: 'space_amplification',
};

type Tree = { [key: string]: Tree | string };

function planWith(keys: Readonly<Record<string, string>>): string {
  const root: Tree = {};
  for (const [path, value] of Object.entries(keys)) {
    const steps = stepsOf(path).map((step, at, all) =>
      step === '*' ? (names[all[at - 1] ?? ''] ?? '') : step,
    );
    // A store places its own machine.
    if (steps.includes('labels')) steps[1] = '10.0.2.2';
    let node = root;
    for (const step of steps.slice(0, -1)) {
      node[step] ??= {};
      node = node[step] as Tree;
    }
    node[steps.at(-1) ?? ''] = value;
  }
  return printed(root, '');
}

function printed(tree: Tree | string, indent: string): string {
  if (typeof tree === 'string') return ` ${tree}`;
  return Object.entries(tree)
    .map(([key, value]) => `\n${indent}${key === '[]' ? '-' : `${key}:`}${printed(value, `${indent}  `)}`)
    .join('');
}

/** The numbers and the findings. An assumption that repeats the key is no effect. */
function answers(keys: Readonly<Record<string, string>>, fail: string | undefined, text: string) {
  const files = [
    { path: 'a.yaml', text },
    { path: 'a.plan.yaml', text: planWith(keys) },
  ];
  const options = { language: 'en' } as const;
  const findings = [...analyse(files, options).byFile.values()].flat();
  const others = findings
    .filter(({ code }) => code !== 'plan/idle-key')
    .map(({ message }) => render(message, 'en'));
  const sized = () => {
    const answer = size(files, options);
    assert.ok(answer.ok);
    const { figures, needs, uses, growth, budgets, memoryUse } = answer.result;
    return [
      figures.map(({ name, scope, value }) => [name, scope, value]),
      needs,
      uses,
      growth,
      budgets,
      memoryUse,
    ];
  };
  const questions = [
    () => others,
    sized,
    () => survive(files, options),
    () => fail && simulate(files, { ...options, fail, seed: 1 }),
  ];
  // One answer that differs is enough, so each is worked out when it is first compared.
  const texts = new Map<number, string>();
  const answerAt = (at: number) => cached(texts, at, () => JSON.stringify(questions[at]?.()));
  return { answers: questions.map((_, at) => () => answerAt(at)), idle: findings.length - others.length };
}

const usual = {
  'workload.data': '2 TB',
  'workload.qps': '9500',
  'prices.node': '1 USD/h',
  'prices.traffic': '0.01 USD/GB',
};

/** The keys without which one of this kind cannot be judged. */
function besides(path: string): Record<string, string> {
  if (path.startsWith('catalogue'))
    return { 'catalogue[].name': 'small', 'catalogue[].cpu': '8', 'catalogue[].memory': '32 GiB' };
  if (/p99|rpo/.test(path)) return { 'network.host': '1 ms', 'objectives.survive': 'zone' };
  if (path.startsWith('workload.analytics'))
    return {
      'workload.analytics[].rows': '5e9',
      'workload.analytics[].perHour': '100',
      ...(path.endsWith('atOnce') && { 'workload.analytics[].within': '10 s' }),
    };
  if (path.startsWith('workload.tables'))
    return {
      'workload.tables[].rows': '1e9',
      'workload.tables[].indexes': '1',
      'workload.tables[].row': '1 kB',
    };
  return /\.(iops|bandwidth)$/.test(path) && path.includes('disks')
    ? {
        [path.replace(/\w+$/, 'size')]: '2 TB',
        ...(path.includes('tiflash') && {
          ...besides('workload.tables'),
          'workload.tables[].tiflash': '2',
        }),
      }
    : {};
}

const known = new Map<string, ReturnType<typeof answers>>();

/** The first three have an effect, and the others are idle for different reasons. */
const landingKeys = [
  'workload.growth',
  'objectives.headroom',
  'network.zone',
  'objectives.budget',
  'observed.qps',
  'prices.s3',
];

const keys = planKeys.flatMap(({ path, example }) => (example === undefined ? [] : { path, example }));

// `every-fact.slow.test.ts` shows for each key that it moves its answers. This adds that an idle key moves none.
describe('every key of a plan changes an answer, or is reported as having no effect', () => {
  const some = someOf(keys, 20);
  for (const { path, example } of keys.filter(
    (key) => some.includes(key) || landingKeys.includes(key.path),
  )) {
    it(landingKeys.includes(path) ? path : `${path} @all`, () => {
      const others = { ...usual, ...besides(path) };
      const value = path.startsWith('workload.statements') ? '100 %' : (values[path] ?? example);
      const fail = failures[path];
      // `proxy` asks for what this cluster has already.
      const text = path === 'proxy' ? topology.replace(/^tiproxy_servers.*\n/m, '') : topology;
      const id = `${fail}${text}${planWith(others)}`;
      const before = known.get(id) ?? answers(others, fail, text);
      known.set(id, before);
      const after = answers({ ...others, [path]: value }, fail, text);
      const isTold = after.idle > 0;
      assert.equal(
        after.answers.every((answer, index) => answer() === before.answers[index]?.()),
        isTold,
        isTold ? 'told, and has an effect' : 'no effect, and not told',
      );
    });
  }
});
