import { firstSyntaxError, type Language, remembered, render, syntaxRefusal, translate } from '#core/base';
import type { Analysis } from '#core/check';
import { reporting } from '#core/commands';
import { outcomeLines } from '#core/editor';
import { type Cluster, clusterId, filesOf } from '#core/input';
import type { ReportData, SimulateResult } from '#core/model';
import { filesAbout, planPath, withJoining } from '#core/workspace';
import type { BrokenFile } from '../../protocol/report-page';
import type { OutcomeLine, ReportTab, Shown } from '../../protocol/requests';
import { takesDown } from '../../protocol/run-name';
import { reportPage } from '../../report/page';
import { version } from '../../version';
import { toRange } from '../convert';
import { messages } from '../messages';
import type { Asked } from './asked';
import { downParts } from './down-parts';
import { LruCache } from './lru-cache';

export interface ReportAsked extends Asked {
  /** The simulation to show in the report, as the JSON text of a `FailureAnswer`. */
  readonly played?: string;
  /** The id of the simulated cluster. */
  readonly simulatedIn?: string;
  /** A second simulation to show for comparison, in the same form as `played`. */
  readonly compared?: string;
  /** The parameters of the requested simulations. */
  readonly shown?: Shown;
  readonly tab?: ReportTab | undefined;
  /** The URI of each linked file by path, for a standalone page. */
  readonly links?: Readonly<Record<string, string>>;
}

/** A finished report page. With a simulation, `failure` has the outcome for each instance. */
export interface ReportMade {
  readonly title: string;
  readonly html: string;
  /** The paths of the files of the page's clusters. */
  readonly paths: readonly string[];
  readonly broken: BrokenFile | undefined;
  readonly failure?: {
    readonly sentence: string;
    readonly ok: boolean;
    /** The outcome for the instance on each line. Lines are counted from 0 within their file. */
    readonly lines: readonly (OutcomeLine & { readonly path: string })[];
  };
}

/**
 * A cache of the report's data, which does not depend on the simulation. The key is the title, which differs by
 * language.
 */
const reportsOf = remembered((_: Analysis) => new LruCache<ReportData>(1));

/** Builds the report of a document's clusters as one page. */
export function* report(
  analysis: Analysis,
  { path, language, played, simulatedIn, compared, shown, tab, links }: ReportAsked,
): Generator<unknown, ReportMade> {
  const title = `${translate(messages.report, language)} · ${path.split('/').at(-1)}`;
  const data = yield* reportsOf(analysis).answer(title, () =>
    reporting({ ...analysis, language }, { title, madeBy: { version } }),
  );
  const options = { tab, ...(links && { hrefOf: (file: string) => links[file] }) };
  const shownClusters = analysis.clusters.filter((one) =>
    data.clusters.some(({ id, path }) => id === clusterId(one) && filesOf(one).includes(path)),
  );
  // Add the plan's path explicitly, because an entirely unreadable plan is not joined with its cluster.
  const paths = [
    ...new Set(shownClusters.flatMap((one) => [...filesAbout(one, analysis), planPath(one.path)])),
  ];
  const about = { title, paths, broken: brokenFile(analysis, [path, ...paths], language) };
  if (played === undefined) return { ...about, html: reportPage(data, options) };
  const result: SimulateResult = JSON.parse(played);
  const cluster = analysis.clusters.find((one) => clusterId(one) === simulatedIn && one.path === result.path);
  if (cluster === undefined) return { ...about, html: reportPage(data, options) };
  const other: SimulateResult | undefined = compared === undefined ? undefined : JSON.parse(compared);
  const clusters = data.clusters.map((one) =>
    one.id === simulatedIn && filesOf(cluster).includes(one.path)
      ? { ...one, simulations: [result], ...(other && { compared: other }) }
      : one,
  );
  const { sentence, ok } = result.verdict;
  const down = shown && takesDown(shown) ? downParts(cluster, analysis.plans.get(cluster), shown) : undefined;
  return {
    ...about,
    html: reportPage({ ...data, clusters }, { ...options, down }, shown),
    failure: { sentence, ok, lines: linesOf(analysis, cluster, result, language) },
  };
}

function brokenFile(
  { files }: Analysis,
  paths: readonly string[],
  language: Language,
): BrokenFile | undefined {
  const own = files.filter(({ path }) => paths.includes(path));
  const [error, refusal] = [firstSyntaxError(own), syntaxRefusal(own)];
  return error && refusal && { sentence: render(refusal, language), path: error.path, line: error.line - 1 };
}

function linesOf(
  analysis: Analysis,
  cluster: Cluster,
  result: SimulateResult,
  language: Language,
): NonNullable<ReportMade['failure']>['lines'] {
  const { files, lines } = analysis;
  const scenario = files.find(({ path }) => path === result.scenario)?.read.scenario;
  const { instances } = scenario === undefined ? cluster : withJoining(cluster, scenario, analysis);
  return outcomeLines(result, instances, language).flatMap(({ head, state, text, detail, down }) => {
    const { path } = head.block;
    const index = lines.get(path);
    return index === undefined
      ? []
      : [
          {
            path,
            line: toRange(head, index).start.line,
            text,
            hover: detail,
            state,
            down: down.filter(isVisible),
          },
        ];
  });
}

/** Returns false for an id with control characters. Such an id is not sent, so the side bar does not mark that node. */
function isVisible(id: string): boolean {
  return !/\p{C}/u.test(id);
}
