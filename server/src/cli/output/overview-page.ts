/** Writes the page of `overview --html`: the overview, and behind it the report of each of its clusters. */

import { pathToFileURL } from 'node:url';
import { type Message, message, render, translate } from '#core/base';
import { analyse } from '#core/check';
import { answerWith, report } from '#core/commands';
import type { OverviewResult } from '#core/model';
import { version } from '../../version';
import type { Call } from '../command';
import { commandLine } from '../command-line';
import { absolutePath } from '../files/location';
import { writeReport } from '../files/write-report';
import type { CallInput } from '../input';
import { ProgressLine } from '../progress';
import { reportTitle, reportWrittenMessage } from './messages';
import { inputFlagsOf } from './print-answer';

/** Writes the page if `--html` asks for one, and names it on standard error. Returns an error message on failure. */
export async function writeOverviewPage(
  overview: OverviewResult,
  { files, options: { cluster: _, ...options } }: CallInput,
  { paths, flags, language, terminal, style }: Call,
): Promise<Message | undefined> {
  const path = flags.text('html');
  if (path === undefined) return undefined;
  const inputFlags = inputFlagsOf(flags, ['cluster', 'state', 'set', 'today', 'cluster-version']);
  const madeBy = { version, command: commandLine(['overview', ...paths, ...inputFlags, '--html', path]) };
  const progress = new ProgressLine('overview --html', terminal);
  const data = answerWith(files, 'failures', options, (prepared) => ({
    ok: true,
    result: report(
      analyse(prepared, { ...options, keepsFoldersApart: false }),
      { title: translate(reportTitle, language), madeBy, overview },
      (done) => progress.report(done),
    ),
  }));
  if (!data.ok) return data.problem;
  const subject = paths.filter((one) => one !== '.').join(', ');
  const problem = await writeReport(data.result, path, terminal.cwd, subject);
  if (problem !== undefined) return problem;
  const url = pathToFileURL(absolutePath(terminal.cwd, path)).href;
  terminal.err(`${render(message(reportWrittenMessage, { path: style.strong(path), url }), language)}\n`);
  return undefined;
}
