import { type Hit, hitOf } from '../../answers/judge/copies/hit';
import type { PlacementNode } from '../../answers/judge/copies/placement-tree';
import type { RulePart } from '../../answers/judge/copies/rule-parts';
import { breaking } from '../../answers/judge/copies/shares';
import { damageOf } from '../../answers/judge/damage';
import { type SurvivalModel, survivalModels } from '../../answers/judge/model';
import { ruleWords } from '../../answers/judge/rule-text';
import { majority } from '../../base/facts/majority';
import { type Format, formatIn, type Language, type Message, render, tr } from '../../base/messages/message';
import { punctuation } from '../../base/messages/punctuation';
import { printShare } from '../../base/units/print';
import type { Description } from '../../model/description/describe';
import type { FailureDomain } from '../../model/description/failures/levels';
import { partName } from '../../model/results/names';
import type { FailureResult, SurviveResult } from '../../model/results/results';

/** The calculation behind an answer of `survive`, as lines for a hover. */
export interface Derivation {
  /** The sentences that describe the assumed placement of copies. */
  readonly placement: readonly string[];
  /** One failure, calculated step by step. Undefined if no failure loses a quorum, or if no formula applies. */
  readonly example: Example | undefined;
}

export interface Example {
  readonly domains: readonly string[];
  readonly steps: readonly string[];
}

const messages = {
  copies: tr('{replicas} copies of a Region on {stores} stores; a quorum is {quorum} of {placed}.'),
  unlabelled: tr(
    'There are no location labels: PD treats every store as its own place, and each set of {placed} stores is equally likely.',
  ),
  labelled: tr(
    'location-labels {labels}: copies are spread as evenly as possible over each level, coarse to fine.',
  ),
  isolation: tr('isolation-level {level}: at most one copy in each {level}.'),
  cluster: tr('the cluster'),
  sampled: tr(
    'Counted over {count} sample Regions, placed by these rules and balanced by PD’s region scores.',
  ),
  settled: tr('{domain} holds {fixed} of the {copies} copies in {place}.'),
  single: tr('The copy in {place} is on {domain} with chance {chance}.'),
  chosen: tr('{domain} holds {fixed} of the {copies} copies in {place}, or one more with chance {chance}.'),
  pool: tr(
    '{failed} of the {stores} stores in {place} fail. They hold x of its copies with chance C({failed}, x) · C({left}, {copies} − x) / C({stores}, {copies}).',
  ),
  chances: tr('Failed copies of a Region: {chances}.'),
  chance: tr('{gone} with chance {chance}'),
  unavailable: tr('Regions with {breaks} or more have no quorum: {share}.'),
  range: tr('Other placements with equally full stores give between {low} and {high}.'),
};

/** The number of steps after which an example stops describing further domains. */
const stepsMax = 12;

/** Explains how `survive` calculated its result: the placement, and one example failure. */
export function derivationOf(cluster: Description, result: SurviveResult, language: Language): Derivation {
  const format = formatIn(language);
  if (result.levels.length === 0) return { placement: [], example: undefined };
  const model = survivalModels(cluster).main;
  const { placed, replicas } = model;
  const stores = result.stores;
  const steady = model.steady();
  const placement = [
    format(messages.copies, { replicas, stores, placed, quorum: majority(placed) }),
    ...ruleLines(model, language),
    ...(steady === undefined ? [] : [format(messages.sampled, { count: steady.count })]),
  ];
  // Shares that are counted from a dump or a sample have no formula, and so no steps.
  const hasSteps = model.copysets === undefined && steady === undefined && model.parts.length === 1;
  const telling = hasSteps ? exampleFailure(result) : undefined;
  const steps = telling === undefined ? undefined : deriveFailure(model, telling.domains, language);
  const example =
    telling === undefined || steps === undefined ? undefined : { domains: telling.domains, steps };
  return { placement, example };
}

/** Returns sentences on the placement: the replication settings if there is one plain rule, or else each rule. */
function ruleLines({ parts, placed }: SurvivalModel, language: Language): readonly string[] {
  const format = formatIn(language);
  const [only, second] = parts;
  if (only === undefined || second !== undefined || only.rule.labelConstraints.length > 0) {
    return parts.map(({ rule }) => `${render(ruleWords(rule), language)}${punctuation(language).stop}`);
  }
  const { locationLabels, isolationLevel } = only.rule;
  return [
    locationLabels.length === 0
      ? format(messages.unlabelled, { placed })
      : format(messages.labelled, { labels: locationLabels.join(', ') }),
    ...(only.isolationIndex < 0 ? [] : [format(messages.isolation, { level: isolationLevel })]),
  ];
}

/** Returns the first single failure, or else pair, that takes Regions offline. Finer levels are searched first. */
function exampleFailure({ levels }: SurviveResult): FailureResult | undefined {
  for (const size of [1, 2]) {
    for (const { failures } of [...levels].reverse()) {
      const found = failures.find(({ domains, unavailable }) => domains.length === size && unavailable > 0);
      if (found !== undefined) return found;
    }
  }
  return undefined;
}

/** Returns the steps that calculate the unavailable share of a failure. Returns undefined for an unknown domain. */
export function deriveFailure(
  model: SurvivalModel,
  domains: readonly string[],
  language: Language,
): readonly string[] | undefined {
  const format = formatIn(language);
  const failed: FailureDomain[] = [];
  for (const path of domains) {
    const domain = model.levels.flatMap((level) => level.domains).find((each) => each.path === path);
    if (domain === undefined) return undefined;
    failed.push(domain);
  }
  const { hit, chances, shares, range } = damageOf(model, failed);
  const steps: string[] = [];
  const [part] = model.parts;
  // The formula covers only a single placement rule.
  if (part === undefined || chances.length === 0) return steps;
  placeSteps(part, part.tree.root, part.placed, hitOf(part.tree, hit.stores), format, steps);
  const each = chances.flatMap((chance, gone) =>
    chance === 0 ? [] : [format(messages.chance, { gone, chance: fraction(chance) })],
  );
  const share = printShare(shares.unavailable);
  steps.push(
    format(messages.chances, { chances: each.join(punctuation(language).clause) }),
    format(messages.unavailable, { breaks: breaking(model.placed), share }),
  );
  if (range.low < range.high) {
    steps.push(format(messages.range, { low: printShare(range.low), high: printShare(range.high) }));
  }
  return steps;
}

/** Appends a step for each domain below `node` whose copies fail, with certainty or by chance. */
function placeSteps(
  part: RulePart,
  node: PlacementNode,
  copies: number,
  hit: Hit,
  format: Format,
  steps: string[],
): void {
  const failed = hit.failed.get(node) ?? 0;
  if (failed === 0 || copies === 0 || steps.length >= stepsMax) return;
  const { shape } = node;
  const place = node.path === '' ? format(messages.cluster) : partName(node.path);
  if (failed === shape.stores) return;
  if (shape.kind === 'pool') {
    const { stores } = shape;
    steps.push(format(messages.pool, { place, failed, stores, copies, left: stores - failed }));
    return;
  }
  const { fixed, free } = part.spreads.of(shape, copies);
  for (const child of hit.children.get(node) ?? []) {
    const index = shape.groups.findIndex((group) => group.shape === child.shape);
    const certain = fixed[index] ?? 0;
    const more = free.find(({ group }) => group === index);
    const args = { place, copies, domain: partName(child.path), fixed: certain };
    const failsWhole = hit.failed.get(child) === child.shape.stores;
    if (more !== undefined)
      steps.push(
        format(copies === 1 ? messages.single : messages.chosen, { ...args, chance: fraction(more.chance) }),
      );
    else if (failsWhole && copies > 1) steps.push(format(messages.settled, args));
    placeSteps(part, child, certain, hit, format, steps);
    if (more !== undefined) placeSteps(part, child, certain + 1, hit, format, steps);
  }
}

/** Formats a chance as a fraction such as `1/9` if a denominator up to 200 is exact, or else as a percentage. */
function fraction(value: number): string | Message {
  for (let below = 2; below <= 200; below++) {
    const above = Math.round(value * below);
    if (above > 0 && above < below && Math.abs(above / below - value) < 1e-12) return `${above}/${below}`;
  }
  return printShare(value);
}
