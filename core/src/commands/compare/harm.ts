/** Puts the judge's results on one scale of harm, and finds the losses whose harm differs between two clusters. */

import type { SelfRepair } from '../../answers/judge/self-repair';
import { isMachineLevel } from '../../input/cluster/level-names';
import type { BreachResult } from '../../model/results/breach-result';
import type { Harm, OptionDifference } from '../../model/results/proposal/compare-result';
import type { FailureEffect, FailureTable } from '../../model/results/results';
import { isOverloadCause } from '../../model/results/state';
import { levelsOf } from '../../present/summaries/survive';

/** What a loss does, worst first. */
const harms: readonly Harm[] = ['destroys-data', 'stops-service', 'no-repair', 'repairs-itself'];

/** A single TiDB gives the whole cluster the same harm with any number of replicas or PD, so each part has its own too. */
type Part = 'cluster' | 'quorums' | 'pd' | 'tidb';

interface Suffered {
  /** Undefined if the part stays up. */
  readonly harm: Harm | undefined;
  /** True if that rests on guessed zones. */
  readonly isProbable?: boolean;
  /** True if the service fails only because the remaining nodes cannot carry the load. */
  readonly isOverload?: boolean;
}

/** The worst that losing `count` domains of a level does to each part. A part is absent if that is unknown. */
export interface LossHarm extends Partial<Readonly<Record<Part, Suffered | undefined>>> {
  readonly level: string;
  readonly count: 1 | 2;
}

export interface Harms {
  /** The losses of one domain, from the finest level to the widest, and then that of two machines. */
  readonly losses: readonly LossHarm[];
  /** True if the nodes cannot carry the load even without a failure. That is a shortage, and no harm of a loss. */
  readonly isOverloaded?: boolean;
  readonly repair?: SelfRepair | undefined;
}

/** One loss whose harm differs between two clusters. */
export interface HarmStep extends Pick<LossHarm, 'level' | 'count'>, Omit<Suffered, 'harm'> {
  readonly part: Part;
  readonly isGain: boolean;
  /** The harm in the worse cluster. With `repairs-itself`, its repair can put two replicas into one domain of `level`. */
  readonly harm: Harm;
  /** True if the part does not stay up in the better cluster either. */
  readonly stillStops?: boolean;
  /** True if the harm to the data differs too. The zones of stores are never guessed, so that is certain. */
  readonly isOfData?: boolean;
  /** True if the files of the worse cluster lack the level. */
  readonly lacksLevel?: boolean;
}

const machineLevels = ['machine', 'Pod'];

/** Returns the harm of each loss that the table of `compare` shows. */
export function lossHarmsOf(table: FailureTable): LossHarm[] {
  const levels = levelsOf(table);
  return ([1, 2] as const).flatMap((count) =>
    levels.flatMap(({ name, failures: all }) => {
      const failures = all.filter(({ domains }) => domains.length === count);
      if (failures.length === 0) return [];
      const of = (part: Part) => sufferedBy(part, failures);
      return {
        level: isMachineLevel(name) ? 'machine' : name,
        count,
        cluster: of('cluster'),
        quorums: of('quorums'),
        ...(count === 1 && { pd: of('pd'), tidb: of('tidb') }),
      };
    }),
  );
}

function sufferedBy(part: Part, failures: readonly FailureEffect[]): Suffered | undefined {
  const marked = (status: BreachResult['status'], breaches: readonly BreachResult[] = []) =>
    breaches.filter(
      (one) => one.status === status && (part === 'cluster' ? one.what !== 'repair' : one.what === part),
    );
  const worstOf = (fatal: readonly BreachResult[]): Suffered => ({
    harm: fatal[0] && (fatal.some(({ cause }) => cause === 'data-lost') ? 'destroys-data' : 'stops-service'),
    isOverload: fatal.every(({ cause }) => isOverloadCause(cause)),
  });
  const certain = failures.flatMap(({ breaches }) => marked('failed', breaches));
  const doubtful = failures.filter(({ breaches }) => marked('unknown', breaches).length > 0);
  if (certain.length > 0 || doubtful.length === 0) return worstOf(certain);
  // Unknown labels leave open which two stores share Regions, but not whether any two can break a quorum.
  if (part === 'quorums' && doubtful[0]?.domains.length === 2)
    return { harm: doubtful.some(({ range }) => range.high > 0) ? 'stops-service' : undefined };
  // A guess names only the worst breach of the whole cluster.
  if (part !== 'cluster' || doubtful.some(({ likely }) => likely === undefined)) return undefined;
  return { ...worstOf(doubtful.flatMap(({ likely }) => marked('failed', likely))), isProbable: true };
}

/** Returns true if a loss with this harm is not survived. */
export function isFatal(harm: Harm | undefined): boolean {
  return harm === 'destroys-data' || harm === 'stops-service';
}

/** Returns true if a single failure is enough for that. */
export function isFatalAlone(loss: OptionDifference['loss']): boolean {
  return loss?.count === 1 && isFatal(loss.harm);
}

/**
 * Returns the steps from `today` to `option`: the worst harm first, and then the smallest failure. Two failures at once
 * are rare, so they follow every fatal single one.
 */
export function harmSteps(today: Harms, option: Harms): HarmStep[] {
  const rank = ({ harm, count }: HarmStep) => harms.indexOf(count === 1 ? harm : 'stops-service');
  return [
    ...survivalSteps(today, option, true),
    ...survivalSteps(option, today, false),
    ...repairSteps(today, option, true),
    ...repairSteps(option, today, false),
  ].sort((a, b) => rank(a) - rank(b) || a.count - b.count);
}

function lossIn({ losses }: Harms, level: string, count = 1): LossHarm | undefined {
  return losses.find((loss) => loss.level === level && loss.count === count);
}

/** Returns the losses that do less harm in `better` than in `worse`, each with the first part that shows it. */
function survivalSteps(worse: Harms, better: Harms, isGain: boolean): HarmStep[] {
  const rank = ({ harm }: Suffered) => (harm === undefined ? harms.length : harms.indexOf(harm));
  const steps = withStoreRow(better, worse).flatMap((loss): HarmStep | [] => {
    const { level, count } = loss;
    const same = withStoreRow(worse, better).find((one) => one.level === level && one.count === count);
    const other = same ?? inOneDomain(loss, worse, better);
    const found = (['cluster', 'quorums', 'pd', 'tidb'] as const).flatMap((part) => {
      const [bad, good] = [other?.[part], loss[part]];
      if (bad?.harm === undefined || good === undefined || rank(good) <= rank(bad)) return [];
      if (bad.isOverload && worse.isOverloaded) return [];
      // To state a location that was only guessed is no gain.
      if (isGain && bad.isProbable && !good.isProbable) return [];
      const { isProbable = false } = isGain ? good : bad;
      return { ...bad, harm: bad.harm, part, isProbable, stillStops: good.harm !== undefined };
    });
    const step = found.find(({ stillStops }) => !stillStops) ?? found[0];
    const isOfData = found.some(({ part }) => part === 'quorums');
    return step ? { ...step, isOfData, level, count, isGain, lacksLevel: same === undefined } : [];
  });
  // Of the levels that only one cluster has, the widest says the most.
  return [...steps.filter((one) => !one.lacksLevel), ...steps.filter((one) => one.lacksLevel).reverse()];
}

/** A table has no row for the stores if that of the machines says the same of the data. Adds it if `other` has one. */
function withStoreRow(own: Harms, other: Harms): readonly LossHarm[] {
  if (lossIn(own, 'store') || !lossIn(other, 'store')) return own.losses;
  return [{ level: 'store', count: 1, quorums: own.losses[0]?.quorums }, ...own.losses];
}

/** A cluster that lacks a level is in one domain of it, unless that level lies inside one that its data may survive. */
function inOneDomain(loss: LossHarm, lacking: Harms, { losses }: Harms): LossHarm | undefined {
  const isInside = losses.slice(losses.indexOf(loss) + 1).some(({ level, count }) => {
    const wider = count === 1 ? lossIn(lacking, level) : undefined;
    return wider !== undefined && wider.quorums?.harm === undefined;
  });
  if (isInside || machineLevels.includes(loss.level)) return undefined;
  const stops = { harm: 'stops-service' } as const;
  return { level: loss.level, count: loss.count, cluster: stops, quorums: stops };
}

/** Returns what only `better` repairs, or keeps apart while it repairs. */
function repairSteps(worse: Harms, better: Harms, isGain: boolean): HarmStep[] {
  const [bad, good] = [worse.repair, better.repair];
  if (bad === undefined || good === undefined) return [];
  const step = { count: 1, part: 'quorums', isGain } as const;
  const unrepaired = (['store', 'machine'] as const).find(
    (level) => good[level] === 'rebuilds' && (bad[level] ?? 'rebuilds') !== 'rebuilds',
  );
  if (unrepaired !== undefined)
    return [{ ...step, level: unrepaired, harm: 'no-repair', isProbable: (isGain ? good : bad).isProbable }];
  if (bad.store !== 'rebuilds' || good.apart === undefined || bad.apart?.level !== good.apart.level)
    return [];
  const { level, when } = good.apart;
  const startsApart = [worse, better].every((one) => {
    const { cluster, quorums: data = cluster } = lossIn(one, level) ?? {};
    return data !== undefined && data.harm === undefined;
  });
  const isSurer =
    when === 'always'
      ? bad.apart.when !== 'always'
      : when === 'with-room' && good.store === 'rebuilds' && bad.apart.when === 'never';
  return startsApart && isSurer ? [{ ...step, level, harm: 'repairs-itself' }] : [];
}
