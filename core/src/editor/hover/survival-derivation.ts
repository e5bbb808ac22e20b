/** Explains, for a hover, how the `survive` command calculates the share of Regions that a failure takes offline. */

import { type Hit, hitOf } from '../../answers/judge/copies/hit';
import type { PlacementNode } from '../../answers/judge/copies/placement-tree';
import type { RulePart } from '../../answers/judge/copies/rule-parts';
import { copiesToBreakQuorum } from '../../answers/judge/copies/shares';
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
export interface SurvivalDerivation {
  /** The sentences that describe the assumed placement of copies. */
  readonly placement: readonly string[];
  /** One failure, calculated step by step. Undefined if no failure loses a quorum, or if no formula applies. */
  readonly example: SurvivalExample | undefined;
}

export interface SurvivalExample {
  readonly domains: readonly string[];
  readonly steps: readonly string[];
}

const messages = {
  copies: tr('{replicas} replicas of a Region on {stores} stores; a quorum is {quorum} of {placed}.'),
  unlabelled: tr(
    'There are no location labels: PD treats every store as its own failure domain, and each set of {placed} stores is equally likely.',
  ),
  labelled: tr(
    'location-labels {labels}: replicas are spread as evenly as possible over each level, coarse to fine.',
  ),
  isolation: tr('isolation-level {level}: at most one replica in each {level}.'),
  cluster: tr('the cluster'),
  sampled: tr(
    'Counted over {count} sample Regions, placed by these rules and balanced by PD’s region scores.',
  ),
  certainCopies: tr('{domain} holds {fixed} of the {copies} replicas in {place}.'),
  onlyCopy: tr('The replica in {place} is on {domain} with chance {chance}.'),
  possibleExtraCopy: tr(
    '{domain} holds {fixed} of the {copies} replicas in {place}, or one more with chance {chance}.',
  ),
  pool: tr(
    '{failed} of the {stores} stores in {place} fail. They hold x of its replicas with chance C({failed}, x) · C({left}, {copies} − x) / C({stores}, {copies}).',
  ),
  chances: tr('Failed replicas of a Region: {chances}.'),
  chance: tr('{gone} with chance {chance}'),
  unavailable: tr('Regions with {breaks} or more have no quorum: {share}.'),
  range: tr('Other placements with equally full stores give between {low} and {high}.'),
};

/** Once an example has this many steps, it describes no further domains. */
const maxSteps = 12;

/** Explains how `survive` calculated its result: the placement, and one example failure. */
export function derivationOf(
  described: Description,
  result: SurviveResult,
  language: Language,
): SurvivalDerivation {
  const format = formatIn(language);
  if (result.levels.length === 0) return { placement: [], example: undefined };
  const model = survivalModels(described).main;
  // The rules ask for `replicas` copies, of which PD can place `placed`.
  const { placed, replicas } = model;
  const stores = result.stores;
  const sample = model.regionSample();
  const placement = [
    format(messages.copies, { replicas, stores, placed, quorum: majority(placed) }),
    ...ruleLines(model, language),
    ...(sample === undefined ? [] : [format(messages.sampled, { count: sample.count })]),
  ];
  // The steps follow a formula that covers only one placement rule (`ruleParts` has an entry for each rule). No formula
  // is used if the shares are counted from the Regions of a dump (`copysets`) or of a sample.
  const hasSteps = model.copysets === undefined && sample === undefined && model.ruleParts.length === 1;
  const failure = hasSteps ? exampleFailure(result) : undefined;
  const steps = failure === undefined ? undefined : deriveFailure(model, failure.domains, language);
  const example =
    failure === undefined || steps === undefined ? undefined : { domains: failure.domains, steps };
  return { placement, example };
}

/** Returns sentences on the placement: the replication settings if there is one plain rule, or else each rule. */
function ruleLines({ ruleParts, placed }: SurvivalModel, language: Language): readonly string[] {
  const format = formatIn(language);
  const [firstPart, secondPart] = ruleParts;
  if (firstPart === undefined || secondPart !== undefined || firstPart.rule.labelConstraints.length > 0) {
    return ruleParts.map(({ rule }) => `${render(ruleWords(rule), language)}${punctuation(language).stop}`);
  }
  const { locationLabels, isolationLevel } = firstPart.rule;
  return [
    locationLabels.length === 0
      ? format(messages.unlabelled, { placed })
      : format(messages.labelled, { labels: locationLabels.join(', ') }),
    ...(firstPart.isolationIndex < 0 ? [] : [format(messages.isolation, { level: isolationLevel })]),
  ];
}

/**
 * Returns the first failure that takes Regions offline. It tries single domains before pairs of domains, and finer
 * levels before coarser ones.
 */
function exampleFailure({ levels }: SurviveResult): FailureResult | undefined {
  for (const domainCount of [1, 2]) {
    for (const { failures } of [...levels].reverse()) {
      const failure = failures.find(
        ({ domains, unavailable }) => domains.length === domainCount && unavailable > 0,
      );
      if (failure !== undefined) return failure;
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
  const failedDomains: FailureDomain[] = [];
  for (const path of domains) {
    const domain = model.levels
      .flatMap((level) => level.domains)
      .find((candidate) => candidate.path === path);
    if (domain === undefined) return undefined;
    failedDomains.push(domain);
  }
  // `chances[n]` is the chance that a Region loses n copies. `hit.stores` are the stores that fail.
  const { hit, chances, shares, range } = damageOf(model, failedDomains);
  const steps: string[] = [];
  const [part] = model.ruleParts;
  // The formula covers only a single placement rule.
  if (part === undefined || chances.length === 0) return steps;
  appendDomainSteps(part, part.tree.root, part.placed, hitOf(part.tree, hit.stores), format, steps);
  const chanceTexts = chances.flatMap((chance, lostCopies) =>
    chance === 0 ? [] : [format(messages.chance, { gone: lostCopies, chance: printChance(chance) })],
  );
  const share = printShare(shares.unavailable);
  steps.push(
    format(messages.chances, { chances: chanceTexts.join(punctuation(language).clause) }),
    format(messages.unavailable, { breaks: copiesToBreakQuorum(model.placed), share }),
  );
  if (range.low < range.high) {
    steps.push(format(messages.range, { low: printShare(range.low), high: printShare(range.high) }));
  }
  return steps;
}

/**
 * Walks the tree of failure domains below `node`, and appends a step for each domain that loses copies or may lose
 * them. `node` holds `copies` copies of a Region. `hit` has the number of failed stores in each domain.
 */
function appendDomainSteps(
  part: RulePart,
  node: PlacementNode,
  copies: number,
  hit: Hit,
  format: Format,
  steps: string[],
): void {
  const failedStores = hit.failed.get(node) ?? 0;
  if (failedStores === 0 || copies === 0 || steps.length >= maxSteps) return;
  const { shape } = node;
  const domainName = node.path === '' ? format(messages.cluster) : partName(node.path);
  if (failedStores === shape.stores) return;
  // A pool is a leaf of the tree: a set of stores that PD does not tell apart.
  if (shape.kind === 'pool') {
    const { stores } = shape;
    steps.push(
      format(messages.pool, {
        place: domainName,
        failed: failedStores,
        stores,
        copies,
        left: stores - failedStores,
      }),
    );
    return;
  }
  // Child domains of the same shape form a group. `fixed` has the copies that each domain of a group holds for
  // certain, and `free` has the chance that it holds one more.
  const { fixed, free } = part.spreads.of(shape, copies);
  for (const child of hit.children.get(node) ?? []) {
    const groupIndex = shape.groups.findIndex((group) => group.shape === child.shape);
    const certainCopies = fixed[groupIndex] ?? 0;
    const extraCopy = free.find(({ group }) => group === groupIndex);
    const args = { place: domainName, copies, domain: partName(child.path), fixed: certainCopies };
    const failsCompletely = hit.failed.get(child) === child.shape.stores;
    if (extraCopy !== undefined)
      steps.push(
        format(copies === 1 ? messages.onlyCopy : messages.possibleExtraCopy, {
          ...args,
          chance: printChance(extraCopy.chance),
        }),
      );
    else if (failsCompletely && copies > 1) steps.push(format(messages.certainCopies, args));
    appendDomainSteps(part, child, certainCopies, hit, format, steps);
    if (extraCopy !== undefined) appendDomainSteps(part, child, certainCopies + 1, hit, format, steps);
  }
}

/** Formats a chance as a fraction such as `1/9` if a denominator up to 200 is exact, or else as a percentage. */
function printChance(value: number): string | Message {
  for (let denominator = 2; denominator <= 200; denominator++) {
    const numerator = Math.round(value * denominator);
    if (numerator > 0 && numerator < denominator && Math.abs(numerator / denominator - value) < 1e-12)
      return `${numerator}/${denominator}`;
  }
  return printShare(value);
}
