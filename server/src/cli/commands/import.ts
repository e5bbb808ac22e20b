import { message, render, tr } from '#core/base';
import { importFiles } from '#core/generate';
import { importSummary } from '#core/present';
import { today } from '../../today';
import { type Call, type Command, isRefusal, type Refusal, refuse } from '../command';
import { type ExitCode, exitCode } from '../exit';
import { addToFolder } from '../files/add-import';
import { readNamed } from '../files/read-named';
import { pathIn } from '../files/spelling';
import { writeNewFiles } from '../files/write-new';
import { allFlag, formatFlag } from '../flags';
import { liveFlags } from '../live/flags';
import { readLive } from '../live/read-live';
import { updateFolder } from '../live/update';
import { words } from '../messages';
import { printAnswer } from '../output/print-answer';

const messages = {
  noFiles: tr(
    'nothing to import: name a file with the output of `tiup cluster display`, `pd-ctl store` or `mysqldump --no-data`, or - for standard input',
  ),
};

/** `regionwise import` creates a topology, a plan and dumps from saved output or from a running cluster. */
export const importCluster: Command = {
  name: 'import',
  operands: '[FILE…]',
  about: tr('write a topology and its plan from pasted output, a schema or a running cluster'),
  examples: [
    {
      line: 'tiup cluster display prod | regionwise import - --output prod',
      about: tr('the nodes of a cluster'),
    },
    {
      line: 'regionwise import schema.sql sizes.tsv --output shop',
      about: tr('the tables of a MySQL, for design'),
    },
    {
      line: 'regionwise import --pd http://pd:2379 --prometheus http://monitor:9090 --output prod',
      about: tr('a running cluster and its load'),
    },
  ],
  flags: [
    {
      name: 'output',
      short: 'o',
      type: 'text',
      placeholder: 'DIR',
      about: tr('write the files into this folder; nothing is overwritten'),
    },
    ...liveFlags,
    allFlag,
    formatFlag('text', 'json'),
  ],
  exits: {
    clean: tr('all was understood'),
  },
  run,
};

async function run(call: Call): Promise<ExitCode | Refusal> {
  const { paths, flags, language, terminal } = call;
  const files = await readNamed(paths, terminal);
  if (isRefusal(files)) return files;
  const live = await readLive(call, files);
  if (!live.ok) return refuse(live.problem);
  const sources = ['PD', 'Prometheus'].filter((name) => flags.has(name.toLowerCase()));
  if (paths.length + sources.length === 0) return refuse(message(messages.noFiles));
  const output = flags.text('output');
  if (output !== undefined && flags.has('update') && sources.length === 0)
    return addToFolder(call, output, files);
  const running = sources.length > 0 && { parts: live.result, sources };
  const answer = importFiles(files, { language, today: today(), ...running });
  if (!answer.ok) return refuse(answer.problem);
  if (output !== undefined && flags.has('update')) return updateFolder(call, output, answer.result);
  const written =
    output === undefined
      ? []
      : answer.result.files.map(({ path, text }) => ({ path: pathIn(output, path), text }));
  const problem = await writeNewFiles(written, terminal.cwd);
  if (problem !== undefined) return refuse(problem);
  for (const { path } of written) terminal.err(`${render(message(words.written, { path }), language)}\n`);
  const result = { ...answer.result.result, files: written.map(({ path }) => path) };
  printAnswer(call, result, () => importSummary(result, language, output !== undefined));
  return exitCode.clean;
}
