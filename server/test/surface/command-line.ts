/** The surface of the command line: commands, flags, exit codes, rule codes, and the names of figures. */
import type { Flag } from '#server/cli/command';
import { commands } from '#server/cli/commands';
import { exitCode } from '#server/cli/exit';
import { commonFlags, versionFlag } from '#server/cli/flags';
import { runInProcess } from '../cli/in-process';

/** The parts of the answers whose values belong to the surface. */
interface Answer {
  readonly rules?: readonly { readonly code: string }[];
  /** `size --explain` takes these names. */
  readonly figures?: readonly { readonly name: string }[];
}

const runs = [
  'explain',
  'size samples/worked-example --all',
  'size samples/slip-of-the-hand',
  'size samples/three-zones --horizon 3y',
];

export async function commandLineItems(): Promise<string[]> {
  const run = (line: string) => runInProcess({ args: line.split(' '), cwd: process.cwd(), env: {} });
  const items = declaredItems();
  for (const line of runs) {
    const { out, err } = await run(`${line} --format json`);
    if (out === '') throw new Error(`regionwise ${line} printed no answer: ${err}`);
    const { rules = [], figures = [] }: Answer = JSON.parse(out);
    items.push(...rules.map(({ code }) => `rule ${code}`), ...figures.map(({ name }) => `figure ${name}`));
  }
  // The refusal of a wrong format lists the right ones.
  const formats = /formats: (.+)/.exec((await run('check samples --output none')).err)?.[1] ?? '';
  return [...items, ...formats.split(', ').map((format) => `choice check --output ${format}`)];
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
