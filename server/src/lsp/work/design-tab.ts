/** The background jobs of the tab *Design*: its parts, its saved page, and the edits that *Refactor* offers. */

import { formatIn, type Language, render, toEnd, tr } from '#core/base';
import type { Analysis } from '#core/check';
import {
  comparingVersions,
  editedVersion,
  otherVersion,
  sheetOf,
  type Version,
  type WhatIf,
} from '#core/commands';
import { reshapeChoices, type Wanted } from '#core/generate';
import type { InputFile } from '#core/workspace';
import type { DesignStage } from '../../protocol/what-if';
import { comparePage } from '../../report/compare/page';
import { designParts } from '../../report/compare/tab';
import type { JobParams } from './job-params';
import { trialOf } from './what-if';

const alternativeName = tr('Alternative {number}');

export interface Alternative {
  readonly number: number;
  readonly files: readonly InputFile[];
  /** Its edits in words. Empty if the folder does not list them. */
  readonly edits: readonly string[];
}

export interface DesignTabParams extends JobParams {
  /** The id of a cluster in the file at `path`. */
  readonly cluster: string;
  readonly wanted: Wanted;
  readonly alternatives: readonly Alternative[];
  /** The id of the tab's form. Without it, the answer is the page to save. */
  readonly form?: string;
  readonly stage: DesignStage;
}

/** The opened alternatives of the latest files, by their texts. An opened version keeps its figures. */
const alternativeCache = new WeakMap<WhatIf, ReadonlyMap<string, Version>>();

function openAlternatives(
  trial: WhatIf,
  alternatives: readonly Alternative[],
  language: Language,
): Version[] {
  const { files, cluster, options } = trial.uneditedProposal();
  const known = alternativeCache.get(trial);
  const opened = alternatives.map((alternative) => {
    const key = JSON.stringify(alternative);
    const name = formatIn(language)(alternativeName, { number: alternative.number });
    const isOneOfSeveral = cluster.kubernetes !== undefined;
    const version = () =>
      otherVersion(files, alternative.files, name, {
        ...options,
        language,
        ...(isOneOfSeveral && { cluster: cluster.name }),
      });
    return [key, known?.get(key) ?? version()] as const;
  });
  alternativeCache.set(trial, new Map(opened));
  return opened.map(([, version]) => version);
}

/** Returns the HTML of the tab's parts, or of the page. Returns undefined if the files lack the cluster. */
export function* designTab(
  analysis: Analysis,
  { wanted, alternatives, form, stage, ...params }: DesignTabParams,
): Generator<unknown, { readonly html: string } | { readonly problem: string } | undefined> {
  const { language, path, cluster } = params;
  const trial = trialOf(analysis, params)?.trial;
  if (trial === undefined) return undefined;
  const proposed = yield* trial.listing(wanted);
  if (!proposed.ok) return { problem: render(proposed.problem, language) };
  const { proposal, parts } = proposed.result;
  const today = trial.uneditedProposal();
  const titles = parts.flatMap(({ title, problem }) => (problem ? [] : render(title, language)));
  const edited = titles.length > 0 ? [editedVersion(today, proposal, titles, language)] : [];
  const versions = [...openAlternatives(trial, alternatives, language), ...edited];
  const options = { language, today: analysis.today };
  const comparison = yield* comparingVersions(path, { ok: true, result: today }, versions, options, stage);
  const subtitles = [undefined, ...alternatives.map(({ edits }) => edits.join(' · '))];
  if (form === undefined)
    return { html: comparePage(comparison, { ...options, subtitles: [...subtitles, titles.join(' · ')] }) };
  const shown = edited[0]?.opened.ok ? edited[0].opened.result : today;
  const tab = {
    ...{ parts, subtitles, result: comparison.result, sheet: sheetOf(shown, today, language) },
    choices: reshapeChoices(edited.length > 0 ? proposal : today),
    todaysChoices: reshapeChoices(today),
  };
  return { html: designParts(tab, { id: form, language, cluster }).text };
}

export interface FittingEditsParams extends JobParams {
  readonly cluster: string;
  readonly edits: readonly string[];
}

/** Tries each edit alone. Returns for each why it cannot be made, or null if it can. */
export function* editProblems(
  analysis: Analysis,
  { edits, ...params }: FittingEditsParams,
): Generator<unknown, (string | null)[]> {
  const trial = trialOf(analysis, params)?.trial;
  const problems: (string | null)[] = [];
  for (const edit of trial ? edits : []) {
    const proposed = trial && toEnd(trial.listing({ edits: [edit] }));
    const problem = proposed?.ok ? proposed.result.parts[0]?.problem : proposed?.problem;
    problems.push(problem === undefined ? null : render(problem, params.language));
    yield;
  }
  return problems;
}
