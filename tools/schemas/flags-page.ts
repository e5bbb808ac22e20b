/** Generates the reference page of the commands and their flags from the definitions that the command line parses. */
import { type Template, translate } from '#core/base';
import type { CliCommand, Flag } from '../../server/src/cli/command';
import { commands } from '../../server/src/cli/commands';
import { commonFlags } from '../../server/src/cli/flags';
import { flagSyntax } from '../../server/src/cli/help';

const introduction = [
  '`regionwise help COMMAND` also prints examples and exit codes, and `regionwise --version` prints the version.',
  'Each section lists the flags that only its command has. The others are under [Shared flags](#shared-flags).',
  'The [page of each job](../README.md#jobs) says how to use its commands.',
  '',
  '- The [plan file](plan.md) lies beside a topology, and states its workload, hardware and objectives.',
  '- [Saved pd-ctl output](../guide/quarterly-review.md#save-the-state-of-a-running-cluster) describes the running cluster.',
  '- A *domain* is [a part that can fail](../concepts/failure-domains.md), such as `zone=z1`. Its *level* is its kind, such as `zone`.',
  '- *Today* is the deployed cluster, with which [other options](../guide/compare.md) are compared.',
].join('\n');

/** Returns the Markdown that lists every command. A flag that several commands share appears once. */
export function flagsPage(): string {
  const allRows = new Set(commands.flatMap(rowsOf));
  const shared = [...allRows].filter((row) => usersOf(row).length > 1);
  return [
    '# Commands and flags',
    '```sh\nregionwise help simulate\n```',
    introduction,
    ...commands.map((command) => section(command, shared)),
    '## Shared flags',
    [
      '| flag | meaning | commands |',
      '|---|---|---|',
      ...shared.map((row) => `${row} ${usersOf(row).join(', ')} |`),
      ...commonFlags.map((flag) => `${rowOf(flag)} all |`),
    ].join('\n'),
  ].join('\n\n');
}

function section(command: CliCommand, shared: readonly string[]): string {
  const usage = `regionwise ${command.name} ${command.operands}`.trimEnd();
  const rows = rowsOf(command).filter((row) => !shared.includes(row));
  const table = rows.length === 0 ? [] : [['| flag | meaning |', '|---|---|', ...rows].join('\n')];
  return [`## \`${command.name}\``, `\`${usage}\`: ${english(command.about)}.`, ...table].join('\n\n');
}

function usersOf(row: string): string[] {
  return commands.filter((command) => rowsOf(command).includes(row)).map(({ name }) => `\`${name}\``);
}

function rowsOf({ flags }: CliCommand): string[] {
  return flags.filter(({ hidden }) => hidden !== true).map(rowOf);
}

function rowOf(flag: Flag): string {
  return `| \`${flagSyntax(flag)}\` | ${english(flag.about)} |`;
}

/** Returns the English text, with the characters escaped that Markdown would interpret in a table. */
function english(text: Template): string {
  return translate(text, 'en').replace(/[|*]/g, '\\$&');
}
