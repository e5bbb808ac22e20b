/** Writes the page of `overview --html`: the overview, and behind it the report of each of its clusters. */

import { pathToFileURL } from 'node:url';
import { type Message, message, render, translate } from '#core/base';
import type { OpenedOverview } from '#core/commands';
import type { OverviewResult } from '#core/model';
import { aroundSections, type PageFrame } from '../../report/page';
import { version } from '../../version';
import type { Call } from '../command';
import { commandLine } from '../command-line';
import { absolutePath } from '../files/location';
import { linksFrom, writePage } from '../files/write-report';
import { reportTitle, reportWrittenMessage } from '../output/messages';
import { inputFlagsOf } from '../output/print-answer';
import type { FinishedCluster } from './job';

/** Writes the page if `--html` asks for one, and names it on standard error. Returns an error message on failure. */
export async function writeOverviewPage(
  overview: OverviewResult,
  opened: OpenedOverview,
  finished: readonly FinishedCluster[],
  { paths, flags, language, terminal, style }: Call,
): Promise<Message | undefined> {
  const path = flags.text('html');
  if (path === undefined) return undefined;
  const inputFlags = inputFlagsOf(flags, ['cluster', 'state', 'set', 'today', 'cluster-version']);
  const sections = finished.flatMap((one) => one.sections).sort((a, b) => a.place - b.place);
  const frame: PageFrame = {
    language,
    title: translate(reportTitle, language),
    madeBy: { version, command: commandLine(['overview', ...paths, ...inputFlags, '--html', path]) },
    clusters: sections.map(({ names }) => names),
    otherFiles: opened.damagedFiles(),
    ...(!opened.isOneReport() && { overview }),
  };
  const subject = paths.filter((one) => one !== '.').join(', ');
  const [before, after] = aroundSections(frame, subject, linksFrom(path, terminal.cwd));
  const { inflateRawSync } = await import('node:zlib');
  function* chunks() {
    yield before;
    for (const { packed } of sections) yield inflateRawSync(packed).toString();
    yield after;
  }
  const problem = await writePage(chunks, path, terminal.cwd);
  if (problem !== undefined) return problem;
  const url = pathToFileURL(absolutePath(terminal.cwd, path)).href;
  terminal.err(`${render(message(reportWrittenMessage, { path: style.strong(path), url }), language)}\n`);
  return undefined;
}
