import { pathToFileURL } from 'node:url';
import { message, render, type Template, tr, translate, withFields } from '#core/base';
import { analyse, scenarioIn } from '#core/check';
import { answerWith, report } from '#core/commands';
import { type Outcome, simulate as simulateFiles } from '#core/index';
import { markOf, type SimulateResult } from '#core/model';
import { simulateSummary } from '#core/present';
import { failureWords } from '#core/simulator';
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
import type { InputSet } from '../files/read';
import { writeReport } from '../files/write-report';
import { allFlag, formatFlag, htmlFlag } from '../flags';
import { type CallInput, inputFlags, readInput } from '../input';
import { reportTitle, reportWrittenMessage } from '../output/messages';
import { AnswerPrinter, inputFlagsOf } from '../output/print-answer';
import { regionSections } from '../output/region-sections';
import { regionsText } from '../output/regions-text';
import { ProgressLine } from '../progress';
import { readDurationFlag } from '../time-flag';

const messages = {
  noFailure: tr(
    'nothing fails: give a failure domain, such as --fail zone=z1 or --fail machine=10.0.0.1, or a scenario file',
  ),
  notWithScenario: tr('--{flag} does not go with a scenario: write it into the file'),
  severalScenarios: tr('only one scenario can be simulated at a time: choose one of {names}'),
} as const;

/** `regionwise simulate` simulates a failure or a scenario. */
export const simulate: CliCommand = {
  name: 'simulate',
  operands: 'PATH… --fail DOMAIN',
  about: tr('simulate a failure or a scenario: downtime, data loss, repair and load'),
  examples: [
    {
      line: 'regionwise simulate topology.yaml --fail zone=z3',
      about: tr('zone z3 is lost for good'),
    },
    {
      line: 'regionwise simulate topology.yaml --fail machine=10.0.0.1 --for 45min',
      about: tr('a machine is back after 45 minutes'),
    },
    {
      line: 'regionwise simulate topology.yaml --fail link=z1:z2',
      about: tr('the link between two sites is cut'),
    },
    {
      line: 'regionwise simulate scale-in.scenario.yaml',
      about: tr('several events, with expectations'),
    },
  ],
  flags: [
    {
      name: 'scenario',
      type: 'text',
      placeholder: 'FILE',
      about: tr('simulate this scenario, on the topology of PATH if one is given'),
    },
    {
      name: 'fail',
      isCommaList: true,
      type: 'text',
      placeholder: 'DOMAIN',
      about: tr(
        'what fails, coarse to fine: zone=z1/host=h2, machine=ADDR, store=ADDR:PORT, pd=NAME or pd=ADDR:PORT, tidb=ADDR:PORT, s3, link=A:B; separate several with commas',
      ),
    },
    timeFlag('for', tr('how long it lasts (default: forever)')),
    timeFlag(
      'until',
      tr(
        'how long to simulate (default: 10 min after the last event, at most 30 days, or 10 years with writes)',
      ),
    ),
    timeFlag('at', tr('when the failure starts (default: 0 s)')),
    {
      name: 'how',
      type: 'text',
      values: failureWords,
      placeholder: 'HOW',
      about: tr(
        'crash (default), power, hang (stuck raftstore), pause (stopped process), partition, slow-disk or full-disk',
      ),
    },
    {
      name: 'pd-leader',
      type: 'text',
      placeholder: 'SITE',
      about: tr(
        'the site, name or address of PD’s leader (default: what the files say, or else the worst case)',
      ),
    },
    {
      name: 'seed',
      type: 'number',
      placeholder: 'N',
      about: tr('the same seed gives the same result (default: 1)'),
    },
    {
      name: 'writes',
      type: 'switch',
      about: tr('the workload’s writes and growth go on; without a failure, a year is simulated'),
    },
    { name: 'regions', type: 'switch', about: tr('show one example Region for each fate, with its story') },
    allFlag,
    ...inputFlags,
    formatFlag('text', 'json', 'markdown'),
    htmlFlag,
  ],
  exits: {
    clean: tr('service returns by itself, and every objective is met'),
    findings: tr(
      'service does not return by itself, writes are refused, an operation does not finish, or an objective or expectation is missed',
    ),
  },
  failsOn: () => 'never',
  run,
};

function timeFlag(name: string, about: Template) {
  return { name, type: 'text', placeholder: 'TIME', about } as const;
}

async function run(call: Call): Promise<CommandEnd | UsageRefusal> {
  const { flags } = call;
  const scenario = flags.text('scenario');
  const paths = scenario === undefined ? call.paths : [...call.paths, scenario];
  const times = readTimes(call);
  if (isRefusal(times)) return times;
  const input = await readInput({ ...call, paths });
  if (isRefusal(input)) return input;
  const addsRegions = flags.has('regions') && flags.text('format') === 'markdown';
  const printer = new AnswerPrinter<SimulateResult>(call, (result, options) => {
    const summary = simulateSummary(result, { ...options, failure: inputFlagsOf(flags, ['how', 'for']) });
    const sections = () => [...regionSections(result, options.language), ...summary.sections()];
    return addsRegions ? { ...summary, sections } : summary;
  });
  const answer = runSimulation(call, input, times, printer);
  if (isRefusal(answer)) return answer;
  if (!answer.ok) return refuse(answer.problem);
  const { result } = answer;
  if (flags.has('regions') && (flags.text('format') ?? 'text') === 'text') {
    printer.preview(result);
    call.terminal.out(regionsText(result, call, flags.has('all')));
  }
  // `withFields` keeps the remarks, which a copy would lose.
  printer.finish(flags.has('regions') ? result : withFields(result, { examples: undefined }));
  const htmlPath = flags.text('html');
  const refusal =
    htmlPath === undefined ? undefined : await writeSimulationReport(call, input, result, htmlPath);
  // An outage that the user asked for, and that ends by itself, has the mark ✕ but fails no objective.
  return (
    refusal ?? {
      mark: result.outcome.status,
      fails: !result.verdict.ok || markOf(result, 'files') === 'failed',
    }
  );
}

/**
 * Simulates the failure given by `--fail`, or else a scenario. With neither, `--writes` simulates the plan's writes
 * alone.
 */
function runSimulation(
  call: Call,
  input: CallInput,
  times: TimeFlagsMs,
  printer: AnswerPrinter<SimulateResult>,
): Outcome<SimulateResult> | UsageRefusal {
  const { flags, terminal } = call;
  const progress = new ProgressLine('simulate', terminal);
  const failedDomains = flags.text('fail');
  const options = {
    onStep: (fractionDone?: number, preview?: SimulateResult) =>
      preview === undefined ? progress.report(fractionDone) : printer.preview(preview),
    seed: flags.number('seed'),
    // `--until` counts from time 0, but `untilMs` counts from the start of the failure, so subtract `--at`.
    untilMs: times.until === undefined ? undefined : Math.max(0, times.until - (times.at ?? 0)),
    writes: flags.has('writes'),
    // The saved page always has the table.
    regions: flags.has('regions') || flags.text('html') !== undefined,
    pdLeader: flags.text('pd-leader'),
    ...input.options,
  };
  if (failedDomains !== undefined && flags.text('scenario') === undefined) {
    const how = failureWords.find((word) => word === flags.text('how'));
    return simulateFiles(input.files, { ...options, fail: failedDomains, how, healsMs: times.for });
  }
  const [scenario, ...otherScenarios] = scenariosOf(call, input);
  // These flags describe a single failure, so none of them may accompany a scenario.
  const failureFlag = ['fail', 'how', 'for', 'at'].find((name) => flags.text(name) !== undefined);
  if (scenario === undefined && failureFlag === undefined && options.writes)
    return simulateFiles(input.files, { ...options, writes: true });
  if (scenario === undefined) return refuse(message(messages.noFailure));
  if (otherScenarios.length > 0)
    return refuse(message(messages.severalScenarios, { names: [scenario, ...otherScenarios].join(', ') }));
  if (failureFlag !== undefined) return refuse(message(messages.notWithScenario, { flag: failureFlag }));
  return simulateFiles(input.files, { ...options, scenario });
}

/** Returns the path given by `--scenario`, or else the scenario files that the command line names directly. */
function scenariosOf(
  { flags, paths, terminal }: Call,
  { files, absolutePaths, stdinPath }: InputSet,
): string[] {
  const scenarioFlagPath = flags.text('scenario');
  const namedPaths = new Set(
    (scenarioFlagPath === undefined ? paths : [scenarioFlagPath]).map((path) =>
      absolutePath(terminal.cwd, path),
    ),
  );
  return files
    .filter(
      ({ path }) =>
        namedPaths.has(absolutePaths.get(path) ?? '') ||
        (path === stdinPath && (scenarioFlagPath ?? '-') === '-'),
    )
    .filter(
      (file) =>
        scenarioFlagPath !== undefined ||
        /\.scenario\.ya?ml$/i.test(file.path) ||
        scenarioIn(file) !== undefined,
    )
    .map(({ path }) => path);
}

/**
 * Writes the HTML report with the simulation. Prints the report's path on standard error, so that standard output has
 * only the answer.
 */
async function writeSimulationReport(
  { paths, flags, language, terminal, style }: Call,
  { files, options: inputOptions }: CallInput,
  result: SimulateResult,
  htmlPath: string,
): Promise<UsageRefusal | undefined> {
  const command = commandLine([
    'simulate',
    ...paths,
    ...['scenario', 'fail', 'how', 'for', 'until', 'pd-leader', 'state'].flatMap((flag) =>
      flags.text(flag) === undefined ? [] : [`--${flag}`, flags.text(flag) ?? ''],
    ),
    ...(flags.has('writes') ? ['--writes'] : []),
    ...inputFlagsOf(flags, ['set', 'today']),
    '--seed',
    String(result.seed),
  ]);
  const options = {
    title: translate(reportTitle, language),
    madeBy: { version, command },
    about: result.path,
  };
  const answer = answerWith(files, 'failures', { ...inputOptions, cluster: result.path }, (opened) => ({
    ok: true,
    result: report(
      analyse(opened, { ...inputOptions, keepsScaleOutsApart: false, keepsFoldersApart: false }),
      options,
    ),
  }));
  if (!answer.ok) return refuse(answer.problem);
  const reportData = answer.result;
  const clusters = reportData.clusters
    .filter(({ name, path }) => name === result.cluster && path === result.path)
    .map((cluster) => ({ ...cluster, simulations: [result] }));
  const problem = await writeReport(
    { ...reportData, clusters, otherFiles: [], overview: undefined },
    htmlPath,
    terminal.cwd,
  );
  if (problem !== undefined) return refuse(problem);
  const url = pathToFileURL(absolutePath(terminal.cwd, htmlPath)).href;
  terminal.err(
    `\n${render(message(reportWrittenMessage, { path: style.strong(htmlPath), url }), language)}\n`,
  );
  return undefined;
}

/** The values of `--for`, `--until` and `--at`, in milliseconds. */
type TimeFlagsMs = Readonly<Partial<Record<'for' | 'until' | 'at', number>>>;

function readTimes(call: Call): TimeFlagsMs | UsageRefusal {
  const times: Partial<Record<'for' | 'until' | 'at', number>> = {};
  for (const flag of ['for', 'until', 'at'] as const) {
    const time = readDurationFlag(call, flag);
    if (isRefusal(time)) return time;
    if (time !== undefined) times[flag] = time;
  }
  return times;
}
