import { basename, dirname } from 'node:path';
import { message, render, tr } from '#core/base';
import {
  beginCluster,
  type NewFiles,
  platforms,
  type StarterOptions,
  startFromDesign,
  survivals,
} from '#core/generate';
import { formatOutcome, type Headline, type NodePool, toJson } from '#core/model';
import { poolLines } from '#core/present';
import {
  type Call,
  type CliCommand,
  type CommandEnd,
  type Flag,
  type FlagValues,
  isRefusal,
  refuse,
  type UsageRefusal,
} from '../command';
import { pathIn } from '../files/spelling';
import { writeNewFiles } from '../files/write-new';
import { formatFlag } from '../flags';
import { cliMessages } from '../messages';
import { screen, wrapParagraph } from '../text/screen';
import { dataKindFlag } from '../workload-flags';

/**
 * The `new` command builds its files from the answers to a few questions. Each flag gives one answer, and is named
 * after its question. A missing flag selects the suggested answer.
 */
const answerFlags: readonly Flag[] = [
  {
    name: 'platform',
    type: 'text',
    values: platforms,
    placeholder: 'PLATFORM',
    about: tr('tiup (machines, the default) or kubernetes (TiDB Operator)'),
  },
  {
    name: 'machines',
    type: 'text',
    placeholder: 'N',
    about: tr(
      'how many machines, or their addresses, separated by commas (default: enough for --data and --qps, else 3)',
    ),
  },
  {
    name: 'zones',
    type: 'text',
    placeholder: 'N',
    about: tr('the number of zones, or their names (default: 1)'),
  },
  {
    name: 'survive',
    type: 'text',
    values: survivals,
    placeholder: 'WHAT',
    about: tr('the loss that it must survive: zone, machine or nothing (default: the largest possible)'),
  },
  {
    name: 'data',
    type: 'text',
    placeholder: 'SIZE',
    about: tr('how much data it will hold, with indexes (default: 500 GB)'),
  },
  dataKindFlag,
  {
    name: 'qps',
    type: 'text',
    placeholder: 'N',
    about: tr('the peak QPS, such as 40k, in place of --machines'),
  },
];

/** `regionwise new` creates a starter topology and its plan. */
export const newCluster: CliCommand = {
  name: 'new',
  operands: '',
  about: tr('create a topology that is ready to deploy, and its plan file'),
  examples: [
    {
      line: 'regionwise new --machines 9 --zones 3 --output topology.yaml',
      about: tr('topology.yaml and topology.plan.yaml, for a cluster that survives the loss of a zone'),
    },
    {
      line: 'regionwise new --platform kubernetes',
      about: tr('print a TidbCluster'),
    },
  ],
  flags: [
    ...answerFlags,
    {
      name: 'output',
      short: 'o',
      type: 'text',
      placeholder: 'FILE',
      about: tr(
        'write the topology to this file, and its plan file next to it; existing files are not overwritten',
      ),
    },
    formatFlag('text', 'json'),
  ],
  exits: { clean: tr('the topology was written') },
  failsOn: () => 'never',
  run,
};

async function run({ paths, flags, language, terminal }: Call): Promise<CommandEnd | UsageRefusal> {
  const [path] = paths;
  if (path !== undefined) return refuse(message(cliMessages.newWithPath, { path }));
  const output = flags.text('output') ?? '-';
  const isPrinted = output === '-';
  const start = filesFrom(flags, { language, ...(isPrinted ? {} : { name: basename(output) }) });
  if (isRefusal(start)) return start;
  const { files: newFiles, pools, outcome, notes = [] } = start;
  const verdictLines = outcome
    ? [formatOutcome(outcome), ...notes.flatMap((note) => wrapParagraph(note))]
    : [];
  const verdict = verdictLines.map((line) => `${line}\n`).join('');
  if (isPrinted) {
    // The standard output is the file, so a warning goes to the standard error.
    if (outcome && outcome.status !== 'ok') terminal.err(verdict);
    const isJson = flags.text('format') === 'json';
    terminal.printFileText(
      isJson ? toJson({ schema: 'regionwise/new/1', files: newFiles, pools }) : newFiles[0].text,
    );
    return { mark: outcome?.status };
  }
  const files = newFiles.map(({ name, text }) => ({ path: pathIn(dirname(output), name), text }));
  const problem = await writeNewFiles(files, terminal.cwd);
  if (problem !== undefined) return refuse(problem);
  terminal.out(verdict);
  for (const { path } of files) terminal.out(`${render(message(cliMessages.written, { path }), language)}\n`);
  for (const line of poolLines(pools ?? [], language, screen.columns)) terminal.out(`${line}\n`);
  return { mark: outcome?.status };
}

/** Returns the new files, with a verdict if they are a design. A question without a flag gets its suggested answer. */
function filesFrom(
  flags: FlagValues,
  options: StarterOptions,
):
  | {
      files: NewFiles;
      pools?: readonly NodePool[] | undefined;
      outcome?: Headline;
      notes?: readonly string[];
    }
  | UsageRefusal {
  // `--data` means the same as in the other commands. Only the example amount is a size in MySQL.
  const dataKind = flags.text('data-kind') ?? (flags.text('data') === undefined ? 'mysql' : 'raw');
  const flagEntries = [...answerFlags.map(({ name }) => [name, flags.text(name)]), ['data-kind', dataKind]];
  // If a workload is given without `--machines`, `startFromDesign` chooses the machines as the `design` command does.
  // Otherwise it returns undefined.
  const designedStart = startFromDesign(Object.fromEntries(flagEntries), options);
  if (designedStart !== undefined && 'files' in designedStart) return designedStart;
  if (designedStart !== undefined) {
    const { flag, problem } = designedStart;
    return refuse(
      flag === undefined ? problem : message(cliMessages.wrongAnswer, { flag: `--${flag}`, problem }),
    );
  }
  // `beginCluster` returns the next open question, or the files once all questions are answered.
  const answers: Record<string, string> = { 'data-kind': dataKind };
  for (;;) {
    const step = beginCluster(answers, options);
    if ('files' in step) return step;
    const { id, problem, suggested } = step.question;
    if (problem !== undefined) return refuse(message(cliMessages.wrongAnswer, { flag: `--${id}`, problem }));
    answers[id] = flags.text(id) ?? suggested;
  }
}
