/** Places what a simulation did on the lines of a cluster's files. */

import { formatIn, type Language, type Place, printDuration, sanitizeLine, tr } from '#core/base';
import type { Analysis } from '#core/check';
import { outcomeLines, sectionOutcomes } from '#core/editor';
import type { Cluster } from '#core/input';
import {
  colourOf,
  formatOutcome,
  formatShortOutcome,
  nodesOf,
  type SimulateResult,
  width,
} from '#core/model';
import { withScenarioInstances } from '#core/workspace';
import type { OutcomeLine } from '../../../protocol/requests';
import type { SectionLenses, StoryStep } from '../../../protocol/run-story';
import { sectionIn } from '../../convert';
import { linesBetween } from '../../lenses/lens-rows';
import { verdictHint } from '../../verdict-hint';

const messages = {
  later: tr('{time} later'),
  atOnce: tr('At once'),
  step: tr('{name}: {sentence}'),
  pods: tr('The Pods’ zones are guessed'),
  listPods: tr('The zone of each Pod is unknown, so the Pods are assumed to be spread evenly.'),
  subnets: tr('Zones are guessed from subnets'),
  confirm: tr(
    'The files do not give the zone of every machine. To confirm the guess, set `hosts` in the plan file.',
  ),
};

/** A longer name of a step would push the lens *Clear* out of view. */
const maxStepColumns = 14;

/** A longer headline is replaced by its short form. */
const maxVerdictColumns = 50;

const monitoringRoles: readonly string[] = ['monitoring', 'grafana', 'alertmanager'];

export type InFile<Mark> = Mark & { readonly path: string };

/** The hints and lenses of a simulation, each with the path of its file. */
export interface RunInFiles {
  /** The hints that stand at every step. */
  readonly hints: readonly InFile<OutcomeLine>[];
  readonly steps: readonly (Omit<StoryStep, 'sections'> & {
    readonly lines: readonly InFile<OutcomeLine>[];
    readonly sections: readonly InFile<SectionLenses>[];
  })[];
}

/** Returns the hints and lenses of each step. They include the instances that a scenario adds. `path` gets the verdict. */
export function runInFiles(
  analysis: Analysis,
  written: Cluster,
  result: SimulateResult,
  path: string,
  language: Language,
): RunInFiles {
  const format = formatIn(language);
  const fileAt = (wanted: string | undefined) => analysis.files.find((file) => file.path === wanted);
  const scenario = fileAt(result.scenario)?.read.scenario;
  const cluster = scenario === undefined ? written : withScenarioInstances(written, scenario, analysis);
  const sections = sectionOutcomes(result, cluster, analysis.plans.get(written), language);
  const steps = result.steps.map(({ name, sentence, tMs }, step) => ({
    title:
      tMs > 0
        ? format(messages.later, { time: printDuration(tMs) })
        : width(name) > maxStepColumns
          ? format(messages.atOnce)
          : sanitizeLine(name),
    tooltip: format(messages.step, { name, sentence }),
    lines: outcomeLines(result, cluster.instances, language, step).flatMap(
      ({ head, entry, state, text, detail, down, cutOff }) =>
        spansIn(analysis, cluster, head, entry).map(({ lastLine, ...start }) => ({
          ...start,
          text,
          hover: detail,
          state,
          ...(state === 'failed' && { lastLine }),
          ...(cutOff.length > 0 && { cutOff }),
          down: down.filter(isPrintable),
        })),
    ),
    sections: (sections[step] ?? []).flatMap(({ section, titles }) =>
      spansIn(analysis, cluster, section.key, section.place).map((span) => ({ ...span, titles })),
    ),
  }));
  const whole = formatOutcome(result.outcome);
  const text = sanitizeLine(width(whole) > maxVerdictColumns ? formatShortOutcome(result.outcome) : whole);
  const hint = verdictHint(fileAt(path)?.parsed.text ?? '', colourOf(result), text, whole);
  // The guess stands at the first section that it is about, unless the verdict has that line.
  const guessed = (result.likely ? guessedSections(cluster) : [])
    .flatMap(({ key }) => spansIn(analysis, cluster, key))
    .find((span) => span.path !== path || span.line !== hint.line);
  const [guess, hover] = cluster.kubernetes
    ? [messages.pods, messages.listPods]
    : [messages.subnets, messages.confirm];
  const guessHint = { text: `? ${format(guess)}`, hover: format(hover), state: 'same' } as const;
  return {
    hints: [
      { ...hint, path },
      ...(guessed ? [{ ...guessHint, path: guessed.path, line: guessed.line }] : []),
    ],
    steps,
  };
}

/** Returns the lines from one place to the end of another. An overlay gets none in its base, which others share. */
export function spansIn(
  analysis: Analysis,
  { overlay }: Cluster,
  from: Place,
  to = from,
): InFile<{ line: number; lastLine: number }>[] {
  return (overlay?.ownFiles ?? [from.block.path]).flatMap((path) => {
    const own = sectionIn(path, { key: from, place: to }, analysis);
    if (own === undefined) return [];
    const { first, last } = linesBetween(own.key, own.place);
    return { path, line: first, lastLine: Math.max(first, last) };
  });
}

/** Returns the sections of the database that have a node whose zone is guessed. */
function guessedSections(cluster: Cluster): Cluster['sections'] {
  const roles = new Set(nodesOf(cluster).flatMap(({ role, likelyDomains }) => (likelyDomains ? role : [])));
  return cluster.sections.filter(
    ({ role }) => !monitoringRoles.includes(role) && (roles.has(role) || cluster.kubernetes),
  );
}

/** Returns false for an id with control characters. Such an id is not sent, so the side bar does not mark that node. */
function isPrintable(id: string): boolean {
  return !/\p{C}/u.test(id);
}
