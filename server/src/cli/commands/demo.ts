import { posix, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { message, render, tr, translate } from '#core/base';
import { analyse } from '#core/check';
import { report } from '#core/commands';
import { version } from '../../version';
import { type Call, type Command, isRefusal, type Refusal, refuse } from '../command';
import { commandLine } from '../command-line';
import { type ExitCode, exitCode } from '../exit';
import { readForAnswer } from '../files/input';
import { writeReport } from '../files/write-report';
import { htmlFlag } from '../flags';
import { words } from '../messages';
import { demoText } from '../output/demo-text';
import { reportTitle, writtenTo } from '../output/messages';
import { tour } from './demo-tour';

/**
 * `regionwise demo FOLDER --html FILE` prints the verdict of every cluster in a folder. Findings do not affect the
 * exit code. `npm start` runs this command with `--tour`.
 */
export const demo: Command = {
  name: 'demo',
  operands: 'PATH…',
  hidden: true,
  about: tr('check every cluster of a folder, say what each survives, and write the report'),
  examples: [],
  flags: [
    htmlFlag,
    {
      name: 'tour',
      type: 'switch',
      about: tr('show one cluster: a mistake, its fix, a failure and its size'),
    },
    {
      name: 'without',
      type: 'text',
      placeholder: 'FOLDER',
      about: tr('leave this folder out'),
    },
  ],
  exits: {
    clean: tr('success'),
  },
  run,
};

async function run(call: Call): Promise<ExitCode | Refusal> {
  const { paths, flags, language, terminal, style } = call;
  if (paths.length === 0) return refuse(message(words.noPaths, { command: 'demo' }));
  const input = await readForAnswer(call);
  if (isRefusal(input)) return input;
  const without = flags.text('without');
  const files = input.files.filter(
    ({ path }) => without === undefined || !path.startsWith(posix.join(without, '/')),
  );
  const file = flags.text('html');
  const toured = flags.has('tour') ? tour(files, call) : undefined;
  if (isRefusal(toured)) return toured;
  const analysis = analyse(toured?.files ?? files, { language, today: call.terminal.today() });
  const command = commandLine([
    'demo',
    ...paths,
    ...(toured === undefined ? [] : ['--tour']),
    ...(without === undefined ? [] : ['--without', without]),
    ...(file === undefined ? [] : ['--html', file]),
  ]);
  const data = report(analysis, { title: translate(reportTitle, language), madeBy: { version, command } });
  if (data.clusters.length === 0) return refuse(message(words.noCluster, { path: paths.join(', ') }));
  terminal.out(toured?.text ?? demoText(data, { style, language }));
  if (file === undefined) return exitCode.clean;
  const clusters = data.clusters.map((cluster) =>
    toured === undefined ? cluster : { ...cluster, simulations: toured.simulations },
  );
  const problem = await writeReport({ ...data, clusters }, file, terminal.cwd);
  if (problem !== undefined) return refuse(problem);
  const url = pathToFileURL(resolve(terminal.cwd, file)).href;
  terminal.out(`\n${render(message(writtenTo, { path: style.strong(file), url }), language)}\n`);
  return exitCode.clean;
}
