/** Runs `overview` for the library, and for the command line, which shows more about a single cluster. */

import { once } from '../../base/collections/remembered';
import { render } from '../../base/messages/message';
import { mapProgress, type Steps, toEnd } from '../../base/steps';
import type { CheckedFile } from '../../model/results/check-result';
import type { ClusterOverview, OverviewResult } from '../../model/results/overview/overview-result';
import type { ClusterAnswers } from '../../model/results/report';
import type { InputFile } from '../../workspace/files';
import { type ListedCluster, listClusters } from '../overview/list';
import { overviewOf } from '../overview/overview';
import { OverviewReports, type PlacedReport } from '../overview/reports';
import { workingOut } from '../overview/row';
import { call } from './call';
import { openInput } from './open';
import type { Outcome, OverviewOptions } from './types';

/** What the command line wants beyond the options of the library. */
export interface OverviewExtras {
  /** True if a single cluster must get all that its screen needs. */
  readonly showsOnly?: boolean;
  readonly workingFolder?: string;
  /** True if each row must come with its report. */
  readonly withReports?: boolean;
}

/** An overview. `only` has the answers that the screen of a single cluster shows. */
export interface Overview {
  readonly result: OverviewResult;
  readonly only?: ClusterAnswers;
}

/** What the overview needs of one cluster. */
export type OverviewPart = ClusterOverview & Pick<Overview, 'only'>;

/** An overview whose clusters are known. Its parts are independent, so any thread can work them out in any order. */
export interface OpenedOverview {
  /** One function for each cluster. None of them keeps a model in memory. */
  readonly parts: readonly (() => Steps<OverviewPart & { readonly reports: readonly PlacedReport[] }>)[];
  /** Joins all parts, which must be in their order. */
  readonly join: (parts: readonly OverviewPart[]) => Outcome<Overview>;
  /** True if the page has one report and no list of clusters. */
  readonly isOneReport: () => boolean;
  /** Returns the findings of the files that have a row but no report. */
  readonly damagedFiles: () => readonly CheckedFile[];
}

/** Checks the arguments, reads the files and lists their clusters. */
export function openOverview(
  files: readonly InputFile[],
  options: OverviewOptions,
  { showsOnly, workingFolder, withReports }: OverviewExtras = {},
): Outcome<OpenedOverview> {
  return call<OverviewOptions, OpenedOverview>(
    'overview',
    [files],
    options,
    ({ onStep: _, set, ...valid }) => {
      const input = openInput(files, 'failures', { ...valid, set });
      if (!input.ok) return input;
      const { finish } = input.result;
      const found = listClusters(input.result.files, { ...valid, workingFolder });
      if (!found.ok) return finish<OpenedOverview>(found);
      const listed = found.result;
      const reports = once(() =>
        withReports && listed[0] ? new OverviewReports(listed, listed[0].analysis, valid) : undefined,
      );
      const withCallersPaths = <Item>(items: readonly Item[] = []) => {
        const finished = finish({ ok: true, result: { items } });
        return finished.ok ? finished.result.items : [];
      };
      const isAlone = showsOnly === true && listed.length === 1;
      function* workingOutPart(one: ListedCluster) {
        const { row, orders, answers, copy } = yield* workingOut(one, isAlone ? 'screen' : 'row');
        const behind = reports();
        const placed = behind ? withCallersPaths(yield* behind.workingOut(one, copy)) : [];
        return { row, orders, ...(isAlone && { only: answers }), reports: placed };
      }
      const join = (parts: readonly OverviewPart[]): Outcome<Overview> => {
        const only = parts[0]?.only;
        const answer = finish<Overview & Pick<OverviewResult, 'warnings'>>({
          ok: true,
          result: { result: overviewOf(parts, valid), ...(only && { only }) },
        });
        if (!answer.ok) return { ok: false, problem: render(answer.problem, valid.language) };
        const { warnings, result, ...rest } = answer.result;
        return {
          ok: true,
          result: { ...rest, result: { ...result, ...(warnings?.length && { warnings }) } },
        };
      };
      return {
        ok: true,
        result: {
          parts: listed.map((one) => () => workingOutPart(one)),
          join,
          isOneReport: () => reports()?.isOneReport === true,
          damagedFiles: () => withCallersPaths(reports()?.damagedFiles()),
        },
      };
    },
  );
}

/** Returns the overview, worked out on this thread. With `showsOnly`, a single cluster comes with its answers. */
export function overviewFor(
  files: readonly InputFile[],
  options: OverviewOptions,
  extras?: OverviewExtras,
): Outcome<Overview> {
  const opened = openOverview(files, options, extras);
  if (!opened.ok) return opened;
  const { parts, join } = opened.result;
  return join(
    parts.map((working, index) => {
      const part = toEnd(
        mapProgress(working(), () => index / parts.length),
        options?.onStep,
      );
      options?.onStep?.((index + 1) / parts.length);
      return part;
    }),
  );
}
