/** The background jobs of the tab *Design*: its parts, its saved page, and the edits that *Refactor* offers. */

import { render, toEnd } from '#core/base';
import type { Analysis } from '#core/check';
import { comparingVersions, editedVersion, networkSheetOf, sheetOf } from '#core/commands';
import { machinesToPlace, nextChoices, reshapeChoices, type Wanted } from '#core/generate';
import { writtenPath } from '#core/input';
import { describeCluster } from '#core/model';
import { followedRequestOf } from '#core/present';
import { type DesignStage, hopsStage, type PlanView } from '../../protocol/what-if';
import { comparePage } from '../../report/compare/page';
import { designParts, hopsPart } from '../../report/compare/tab';
import type { JobParams } from './job-params';
import { type Alternatives, openAlternatives } from './proposal/alternatives';
import { withoutCancelled } from './proposal/cancelled';
import { trialOf } from './what-if';

export interface DesignTabParams extends JobParams {
  /** The id of a cluster in the file at `path`. */
  readonly cluster: string;
  readonly wanted: Wanted;
  readonly alternatives: Alternatives;
  /** The id of the tab's form. Without it, the answer is the page to save. */
  readonly form?: string;
  readonly stage: DesignStage | typeof hopsStage;
  readonly shown?: PlanView;
}

/** Returns the HTML of the tab's parts, or of the page. Returns undefined if the files lack the cluster. */
export function* designTab(
  analysis: Analysis,
  { wanted, alternatives, form, stage, shown: switches = {}, ...params }: DesignTabParams,
): Generator<unknown, { readonly html: string } | { readonly problem: string } | undefined> {
  const { language, path, cluster } = params;
  const trial = trialOf(analysis, params)?.trial;
  if (trial === undefined) return undefined;
  const columns = yield* openAlternatives(trial, alternatives, language);
  // The search makes edits again, so the drawing does not wait for it.
  const shorter = stage === 'survival' ? yield* withoutCancelled(trial, wanted) : undefined;
  const proposed = yield* trial.listing(wanted);
  if (!proposed.ok) return { problem: render(proposed.problem, language) };
  const { proposal, parts } = proposed.result;
  const today = trial.uneditedProposal();
  const titles = parts.flatMap(({ title, problem }) => (problem ? [] : render(title, language)));
  const edited = titles.length > 0 ? [editedVersion(today, proposal, titles, language)] : [];
  const shown = edited[0]?.opened.ok ? edited[0].opened.result : today;
  const view = { id: form ?? '', language, cluster };
  const followed = () =>
    followedRequestOf(describeCluster(shown.cluster, shown.plan).network, switches, language);
  if (stage === hopsStage) return { html: hopsPart(followed(), view).text };
  const versions = [...columns.map(({ version }) => version), ...edited];
  const options = { language, today: analysis.today };
  const comparison = yield* comparingVersions(
    writtenPath(path),
    { ok: true, result: today },
    versions,
    options,
    stage,
  );
  const subtitles = [undefined, ...columns.map(({ subtitle }) => subtitle)];
  if (form === undefined)
    return { html: comparePage(comparison, { ...options, subtitles: [...subtitles, titles.join(' · ')] }) };
  const isQuick = stage === 'drawing';
  const tab = {
    ...{ parts, subtitles, result: comparison.result, sheet: sheetOf(shown, today, language) },
    ...{ network: networkSheetOf(shown, isQuick, language), followed: followed(), isQuick },
    hasProposal: edited.length > 0,
    choices: reshapeChoices(edited.length > 0 ? proposal : today),
    alternatives: { rows: columns, problem: alternatives.problem },
    shortened: shorter && { from: wanted.edits ?? [], to: shorter },
    toPlace: machinesToPlace(proposal),
    next: edited.length > 0 ? nextChoices(proposal) : [],
    todaysChoices: reshapeChoices(today),
  };
  return { html: designParts(tab, view)?.text ?? '' };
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
