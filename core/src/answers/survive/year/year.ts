/** Computes the outage and the failovers of a mean year, from the plan's rates of independent failures. */

import { groupBy } from '../../../base/collections/maps';
import { sum } from '../../../base/collections/sum';
import { type Message, message, tr } from '../../../base/messages/message';
import { listOf } from '../../../base/messages/punctuation';
import type { Unrendered } from '../../../base/messages/rendered';
import { electionTimes } from '../../../engines/elections/election-times';
import { pdLeaderlessMs } from '../../../engines/elections/pd-leader';
import { levelNamed } from '../../../input/cluster/level-names';
import { memberRoles } from '../../../model/description/failures/levels';
import type { Yearly, YearlyCause } from '../../../model/results/results';
import { assumedData } from '../../conditions/assumed-data';
import { unreadHeadlines } from '../../conditions/unread';
import type { Models } from '../../judge/after-loss';
import { nodesLost } from '../../judge/damage';
import { type FailureSource, listingFailureSources } from './failure-sources';
import { type OutageChance, overlapJudge } from './overlap';
import { summingStops, yearMs } from './stopped-time';

const messages = {
  one: tr('one {level}'),
  several: tr('{count} {level}s'),
  oneDisk: tr('one disk'),
  disks: tr('{count} disks'),
  down: tr('the nodes that are down'),
  sentence: tr('{text}.'),
  noRepair: tr('The estimate of yearly downtime needs `failures.repair`, the time that a failure lasts.'),
  noLevel: tr('The yearly downtime leaves out `failures.{key}`, because the files show no such locations.'),
  staysDown: tr('The nodes that are down now count as down for the whole year.'),
  unlocated: tr(
    'The yearly downtime may be shorter: a node of unknown location counts as lost with every location.',
  ),
  assumedData: tr('The yearly downtime depends on the time to rebuild lost replicas, {assuming}.'),
  tooMany: tr('The yearly downtime may be shorter: so many failures overlap that not all were evaluated.'),
};

const causeTexts = {
  quorums: tr('data offline after losing {failures}'),
  pd: tr('no PD majority after losing {failures}'),
  tidb: tr('no TiDB after losing {failures}'),
  tiproxy: tr('no TiProxy after losing {failures}'),
};

/** Returns the year, or undefined if no rate of the plan applies or the cluster's failures cannot be computed. */
export function* judgingYear(models: Models | undefined): Generator<void, Unrendered<Yearly> | undefined> {
  const plan = models?.[0].described.demand.subject.plan;
  const unread = plan?.unread.find(({ key }) => /^failures\b/.test(key));
  if (unread !== undefined) {
    const caveats = [message(messages.sentence, { text: unreadHeadlines(unread)[0] })];
    return { outageMs: null, failoverMs: null, causes: [], caveats };
  }
  if (models === undefined || !plan?.failures.levels.size) return undefined;
  const { levels, repair } = plan.failures;
  const rates = new Map(
    [...levels].flatMap(([level, { value }]) => (value.mid > 0 ? [[level, value.mid]] : [])),
  );
  const sources = yield* listingFailureSources(models, rates);
  // A label may have no known values, as on Kubernetes. `check` reports a rate for a label that does not exist at all.
  const leftOut = [...rates.keys()]
    .filter((level) => levelNamed(models[0].described.levels, level) !== undefined)
    .filter((level) => !sources.some(({ kind }) => kind.level === level))
    .map((key) => message(messages.noLevel, { key }));
  if (sources.length === 0 && rates.size > 0)
    return leftOut.length === 0
      ? undefined
      : { outageMs: null, failoverMs: null, causes: [], caveats: leftOut };
  const failoverMs = Math.round(failoverMsOf(models, sources));
  if (repair === undefined)
    return { outageMs: null, failoverMs, causes: [], caveats: [message(messages.noRepair), ...leftOut] };
  const { stops, unjudged } = yield* summingStops(models, sources, repair.value.mid);
  const hasUnlocated = sources.some(({ domain }) =>
    memberRoles.some((role) => domain.possibleMembers[role].length > 0),
  );
  const isRebuilt = sources.some(({ kind }) => kind.rebuilds.some(({ ms }) => Number.isFinite(ms)));
  const assuming = isRebuilt && assumedData(models[0].described);
  return {
    outageMs: Number(((chanceOf(stops) + unjudged) * yearMs).toPrecision(3)),
    failoverMs,
    causes: causesOf(stops.filter(({ chance }) => chance > 0)),
    caveats: [
      ...(assuming ? [message(messages.assumedData, { assuming })] : []),
      ...leftOut,
      ...(nodesLost(models[0], []).lost.size > 0 ? [message(messages.staysDown)] : []),
      ...(hasUnlocated ? [message(messages.unlocated)] : []),
      ...(unjudged > 0 ? [message(messages.tooMany)] : []),
    ],
  };
}

function chanceOf(stops: readonly OutageChance[]): number {
  return sum(stops.map(({ chance }) => chance));
}

/** Groups the stops by what stops and by the levels that fail, the largest first. */
function causesOf(all: readonly OutageChance[]): Unrendered<YearlyCause>[] {
  const levelsOf = ({ culprits }: OutageChance) => culprits.map(({ kind }) => kind.level).sort();
  return [...groupBy(all, (stop) => `${stop.stops} ${levelsOf(stop)}`).values()]
    .map((alike) => ({
      what: message(causeTexts[alike[0].stops], { failures: failureWords(levelsOf(alike[0])) }),
      share: chanceOf(alike) / chanceOf(all),
      stops: alike[0].stops,
    }))
    .sort((a, b) => b.share - a.share);
}

/** Returns words such as “2 hosts and one zone”. */
function failureWords(levels: readonly string[]): Message {
  const counted = [...groupBy(levels, (level) => level)].map(([level, { length: count }]) => {
    const [one, several] =
      level === 'disk' ? [messages.oneDisk, messages.disks] : [messages.one, messages.several];
    return message(count === 1 ? one : several, { level, count });
  });
  return counted.length === 0 ? message(messages.down) : listOf(counted);
}

/** Returns the yearly sum of the usual waits for new leaders of Regions and of PD, after failures that stop nothing. */
function failoverMsOf(models: Models, sources: readonly FailureSource[]): number {
  const [{ described, byRole, placed }] = models;
  const judge = overlapJudge(models, 0);
  const election = {
    settings: described.raftstore,
    voters: placed,
    survivors: placed - 1,
    how: 'crash',
  } as const;
  const electionMs = placed < 3 ? 0 : electionTimes(election).quantile(0.5);
  const pdMs = pdLeaderlessMs(described.requests.pdTimers, byRole.pd.length).mid;
  return sum(
    sources.map((source) => {
      const { stores, pd } = source.domain;
      const regionsMs = stores.length > 0 ? electionMs : 0;
      // PD's leader is any of its members, and both elections run at the same time.
      const waitMs = regionsMs + (pd.length / Math.max(1, byRole.pd.length)) * Math.max(0, pdMs - regionsMs);
      return source.kind.perYear * waitMs * (1 - (judge([source])?.chance ?? 0));
    }),
  );
}
