/** Weighs the application's waits on the network in two clusters. */

import { type Message, message, type Template, tr } from '../../base/messages/message';
import { printWait } from '../../base/units/print';
import type { Description } from '../../model/description/describe';
import { type Network, widestLevelAmong, withLinksOf } from '../../model/network/network';
import { differsNoticeably, isServing, meanWaitsOf, type Waits } from '../../model/network/waits';
import type { ApplicationWaits } from '../../model/results/network/application-waits';
import type { ComparedOption } from '../../model/results/proposal/compare-result';
import type { Weighed } from './weighed';

/** `longer` and `shorter` follow the name of an option. `alone` stands in a hint, and after a gain in a headline. */
const texts: Readonly<Record<keyof Waits, Record<'longer' | 'shorter' | 'alone', Template>>> = {
  writeMs: {
    longer: tr('makes a write wait {time} instead of {before}'),
    shorter: tr('cuts a write’s wait from {before} to {time}'),
    alone: tr('a write waits {time}'),
  },
  readMs: {
    longer: tr('makes a read wait {time} instead of {before}'),
    shorter: tr('cuts a read’s wait from {before} to {time}'),
    alone: tr('a read waits {time}'),
  },
};

/** Returns the noticeable differences. Reads are named only if they do not move with the writes. */
export function waitDifferences({ waits: today }: ApplicationWaits, { waits }: ApplicationWaits): Weighed[] {
  if (!today || !waits) return [];
  const [write, read] = (['writeMs', 'readMs'] as const).map((kind): Weighed | undefined => {
    const [before, after] = [today[kind], waits[kind]];
    if (!differsNoticeably(before, after)) return undefined;
    const { longer, shorter, alone } = texts[kind];
    const args = { time: printWait(after), before: printWait(before) };
    return {
      what: 'latency',
      isGain: after < before,
      ratio: Math.max(after / before, before / after),
      words: message(after < before ? shorter : { ...longer, short: alone }, args),
      hint: message(alone, args),
    };
  });
  return [write ?? [], read && read.isGain !== write?.isGain ? read : []].flat();
}

/** Returns "a write waits …" if an option shows that the sites are far apart, which today's files do not say. */
export function revealedWait(today: ComparedOption, option: ComparedOption): Message | undefined {
  const [before, after] = [today.waits?.writeMs ?? 0, option.waits?.writeMs ?? 0];
  return option.revealsDistances && option.distantSites && after > before && differsNoticeably(before, after)
    ? message(texts.writeMs.alone, { time: printWait(after) })
    : undefined;
}

/**
 * Returns the drawbacks that a headline or a hint names. They leave out a longer wait between near sites beside a gain in
 * survival, so that the step from one zone to three does not look like a mistake.
 */
export function drawbacksToName<Difference extends Pick<Weighed, 'what'>>(option: {
  readonly gains: readonly Difference[];
  readonly drawbacks: readonly Difference[];
  readonly distantSites?: ApplicationWaits['distantSites'];
}): Difference[] {
  const isCalm = !option.distantSites && option.gains.some(({ what }) => what === 'survival');
  return option.drawbacks.filter(({ what }) => !isCalm || what !== 'latency');
}

/**
 * Returns the waits of today against which an option counts, if they are not today's own. Files that say more or less about
 * the same machines are no gain and no drawback.
 */
export function comparableWaits(before: Description, after: Description): ApplicationWaits | undefined {
  return revealedWaits(before, after) ?? (revealedWaits(after, before) && { waits: null });
}

/**
 * Returns the waits of `before` with what `after` says about its machines and round trips. The result is undefined if that
 * is nothing new, and has no waits if they cannot be worked out.
 */
export function revealedWaits(before: Description, after: Description): ApplicationWaits | undefined {
  if (showsWiderDistances(before, after) || onlyLocatesNodes(before.network, after.network))
    return { waits: null };
  if (!isServing(before.network)) return undefined;
  const restated = withLinksOf(before.network, after.source.plan);
  const [known, stated] = [statedPairsOf(before.network), statedPairsOf(restated)];
  return stated.some((isStated, index) => isStated && !known[index])
    ? { waits: meanWaitsOf(restated) }
    : undefined;
}

function statedPairsOf({ sites: { all }, links }: Network): boolean[] {
  return all.flatMap((one) => all.map((other) => !links.distance(one, other).isAssumed));
}

/** Returns true if today's stores are farther apart than today's files say, and the option goes no farther than that. */
function showsWiderDistances(before: Description, after: Description): boolean {
  // A Pod keeps its name when it is replaced in another zone.
  if (after.isKubernetes) return false;
  const ids = new Set(before.nodes.flatMap(({ role, id }) => (role === 'tikv' ? id : [])));
  const [stated, shown] = [before, after].map(({ network: { facts, sites } }) =>
    widestLevelAmong(facts.nodes.filter(({ id }) => ids.has(id)).flatMap(sites.of)),
  );
  const widest = widestLevelAmong(after.network.sites.all);
  return shown !== stated && shown !== 'host' && stated !== 'region' && shown === widest;
}

/** Returns true if the option has today's nodes and leaders, and gives the site of a node that has none today. */
function onlyLocatesNodes(before: Network, after: Network): boolean {
  const unlocatedIn = ({ facts, sites }: Network) =>
    facts.nodes.filter((node) => sites.of(node).length > 1).length;
  const layoutOf = ({ facts, leaders }: Network) =>
    [...facts.nodes.map(({ id }) => id).sort(), ...leaders.map(({ site }) => site.name)].join();
  return unlocatedIn(after) < unlocatedIn(before) && layoutOf(after) === layoutOf(before);
}
