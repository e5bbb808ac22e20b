import { posix } from 'node:path';
import { pathToFileURL } from 'node:url';
import { message, render, sanitizeLine, tr, translate } from '#core/base';
import { analyse } from '#core/check';
import { overviewFor, report } from '#core/commands';
import { allClustersSummary } from '#core/present';
import { type InputFile, withSlashes } from '#core/workspace';
import { version } from '../../version';
import {
  type Call,
  type CliCommand,
  type CommandEnd,
  isRefusal,
  refuse,
  type UsageRefusal,
} from '../command';
import { commandLine } from '../command-line';
import { absolutePath } from '../files/location';
import { writeReport } from '../files/write-report';
import { htmlFlag } from '../flags';
import { readInput } from '../input';
import { cliMessages } from '../messages';
import { reportTitle, reportWrittenMessage } from '../output/messages';
import { summaryText } from '../output/summary-text';
import { ProgressLine } from '../progress';
import { todayFlag } from '../time-flag';
import { runTour } from './demo-tour';

/**
 * `regionwise demo FOLDER --html FILE` prints the table of `overview` for a folder. Findings do not affect the
 * exit code. `npm start` runs this command with `--tour`.
 */
export const demo: CliCommand = {
  name: 'demo',
  operands: 'PATH…',
  about: tr('check every cluster of a folder, say what each survives, and write the report'),
  examples: [],
  flags: [
    htmlFlag,
    todayFlag,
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

async function run(call: Call): Promise<CommandEnd | UsageRefusal> {
  const { paths, flags, language, terminal, style } = call;
  const input = await readInput(call);
  if (isRefusal(input)) return input;
  const { today } = input.options;
  const excludedFolder = flags.text('without');
  const isIncluded = ({ path }: InputFile) =>
    excludedFolder === undefined || !path.startsWith(posix.join(excludedFolder, '/'));
  const files = input.files.filter(isIncluded);
  const htmlPath = flags.text('html');
  const tourResult = flags.has('tour')
    ? runTour(files, { ...call, terminal: { ...terminal, today: () => today } })
    : undefined;
  if (isRefusal(tourResult)) return tourResult;
  const analysis = analyse(tourResult?.files ?? files, {
    language,
    today,
    keepsFoldersApart: false,
    ...(htmlPath === undefined && { withoutRules: true }),
  });
  if (analysis.clusters.length === 0)
    return refuse(message(cliMessages.noCluster, { path: paths.join(', ') }));
  const table = tourResult
    ? undefined
    : tableOf([...files, ...input.unopened.filter(isIncluded)], today, call);
  terminal.out(tourResult?.text ?? table?.text ?? '');
  if (htmlPath === undefined) return {};
  // The report shows the command line that made it.
  const command = commandLine([
    'demo',
    ...paths,
    ...(tourResult === undefined ? [] : ['--tour']),
    ...(excludedFolder === undefined ? [] : ['--without', excludedFolder]),
    ...(flags.has('today') ? ['--today', today] : []),
    '--html',
    htmlPath,
  ]);
  const reportData = report(analysis, {
    title: translate(reportTitle, language),
    madeBy: { version, command },
    firstPage: table?.overview,
  });
  const clusters = reportData.clusters.map((cluster) =>
    tourResult === undefined ? cluster : { ...cluster, simulations: tourResult.simulations },
  );
  const problem = await writeReport({ ...reportData, clusters }, htmlPath, terminal.cwd);
  if (problem !== undefined) return refuse(problem);
  const url = pathToFileURL(absolutePath(terminal.cwd, htmlPath)).href;
  terminal.out(
    `\n${render(message(reportWrittenMessage, { path: style.strong(htmlPath), url }), language)}\n`,
  );
  return {};
}

/** Returns the overview and its text. Files that have only parts of clusters get a sentence that says so. */
function tableOf(files: readonly InputFile[], today: string, call: Call) {
  const { language, terminal } = call;
  const progress = new ProgressLine('demo', terminal);
  const onStep = (done?: number) => progress.report(done);
  const options = { language, today, keepsFigures: true, onStep };
  const answer = overviewFor(files, options, { workingFolder: withSlashes(terminal.cwd) });
  if (!answer.ok)
    return {
      text: `${sanitizeLine(answer.problem)}
`,
    };
  const overview = answer.result.result;
  return { overview, text: summaryText(allClustersSummary(overview, { language }), { ...call, all: false }) };
}
