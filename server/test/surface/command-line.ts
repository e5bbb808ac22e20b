/** The surface of the command line: commands, flags, exit codes, rule codes, and the keys of its JSON. */
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Flag } from '#server/cli/command';
import { commands } from '#server/cli/commands';
import { exitCode } from '#server/cli/exit';
import { commonFlags, versionFlag } from '#server/cli/flags';
import { runInProcess } from '../cli/in-process';

/** The parts of the answers whose values belong to the surface too. */
interface Answer {
  readonly schema?: string;
  readonly rules?: readonly { readonly code: string }[];
  /** `size --explain` takes these names. */
  readonly figures?: readonly { readonly name: string }[];
}

const imports = 'server/test/acceptance/import';

/** Together, these runs print most keys. `OUT` stands for a temporary folder. */
const runs = [
  'explain',
  'explain labels/missing-level',
  'check samples --output sarif=OUT/sarif.json',
  'survive samples/three-zones',
  'survive samples/five-replicas',
  'survive samples/policies',
  'simulate samples/three-zones --fail zone=z3',
  'simulate samples/six-stores-labelled --fail machine=10.2.0.1 --for 45min',
  'simulate samples/scenarios/remove-store.scenario.yaml',
  'simulate samples/writes/auto-increment.scenario.yaml',
  'why samples/full-disk --state samples/full-disk/state',
  'why samples/full-disk --state samples/full-disk/state --store 10.21.4.11:20160',
  'why samples/full-disk --state samples/full-disk/state --region 1*,4,5+down',
  'why samples/rule-nowhere',
  'size samples/worked-example --all',
  'size samples/slip-of-the-hand',
  'size samples/three-zones --horizon 3y',
  'change samples/changes/today.yaml samples/changes/replace-machine.yaml',
  'change samples/changes/today.yaml samples/changes/two-zones.yaml',
  'alerts samples/three-zones',
  'network samples/three-cities',
  'collect samples/three-zones',
  'new',
  'design --data 500GB --qps 10k --survive zone --catalogue aws',
  'design --data 500GB --qps 10k --survive zone --catalogue aws --set workload.costPerQuery=heavy',
  `import ${imports}/display-text-1/terminal.log --output OUT/nodes`,
  `import ${imports}/schema-mysqldump-1/schema.sql ${imports}/schema-mysqldump-1/sizes.txt --output OUT/tables`,
];

export async function commandLineItems(): Promise<string[]> {
  const folder = mkdtempSync(join(tmpdir(), 'regionwise-surface-'));
  const run = (line: string) => {
    const args = line.split(' ').map((word) => word.replace('OUT/', `${folder}/`));
    return runInProcess({ args, cwd: process.cwd(), env: {} });
  };
  try {
    const items = declaredItems();
    for (const line of runs) {
      const { out, err } = await run(`${line} --format json`);
      if (out === '') throw new Error(`regionwise ${line} printed no answer: ${err}`);
      items.push(...answerItems(line.replace(/ .*/, ''), JSON.parse(out)));
    }
    await run('check samples --baseline OUT/baseline.json --write-baseline');
    for (const name of ['sarif', 'baseline'])
      items.push(...keysOf(JSON.parse(readFileSync(join(folder, `${name}.json`), 'utf8')), `json ${name}`));
    // The refusal of a wrong format lists the right ones.
    const formats = /formats: (.+)/.exec((await run('check samples --output none')).err)?.[1] ?? '';
    return [...items, ...formats.split(', ').map((format) => `choice check --output ${format}`)];
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

function declaredItems(): string[] {
  return [
    ...[...commonFlags, versionFlag].flatMap((flag) => flagItems('regionwise', flag)),
    ...Object.values(exitCode).map((code) => `exit regionwise ${code}`),
    ...commands.flatMap(({ name, flags, exits }) => [
      `command ${name}`,
      ...[...flags, ...commonFlags].flatMap((flag) => flagItems(name, flag)),
      ...Object.values(exitCode)
        .filter((code) => code !== exitCode.findings || exits.findings !== undefined)
        .map((code) => `exit ${name} ${code}`),
    ]),
  ];
}

function flagItems(command: string, { name, short, placeholder, values = [] }: Flag): string[] {
  return [
    `flag ${command} --${name} ${placeholder ?? ''}`.trimEnd(),
    ...(short === undefined ? [] : [`flag ${command} -${short}`]),
    ...values.map((value) => `choice ${command} --${name} ${value}`),
  ];
}

function answerItems(command: string, answer: Answer): string[] {
  const { schema, rules = [], figures = [] } = answer;
  return [
    ...new Set(keysOf(answer, `json ${command}`)),
    ...(schema === undefined ? [] : [`json ${command} schema=${schema}`]),
    ...(command === 'explain' ? rules.map(({ code }) => `rule ${code}`) : []),
    ...(command === 'size' ? figures.map(({ name }) => `figure ${name}`) : []),
  ];
}

/** Returns the path of each key. A key that a user named, such as a file, becomes `*`. Nested `children` count as one level. */
function keysOf(value: unknown, path: string): string[] {
  if (Array.isArray(value)) return value.flatMap((item) => keysOf(item, `${path}[]`));
  if (typeof value !== 'object' || value === null) return [];
  return Object.entries(value).flatMap(([key, inner]) => {
    const name = /^\$?[A-Za-z][\w-]*$/.test(key) ? key : '*';
    const innerPath = `${path}.${name}`.replace(/\.children\[\](?=\.children$)/, '');
    return [innerPath, ...keysOf(inner, innerPath)];
  });
}
