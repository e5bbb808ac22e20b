/** Words the harm that a loss is certain to do. If only some cities, zones or racks are fatal, the headline names them. */

import {
  type Message,
  type MessageArguments,
  message,
  type Template,
  tr,
  trAs,
} from '../../base/messages/message';
import { listOf } from '../../base/messages/punctuation';
import { printShare } from '../../base/units/print';
import { distanceLabelsOf } from '../../input/cluster/distance-labels';
import { isMachineLevel, isZoneLevel } from '../../input/cluster/level-names';
import type { Description } from '../../model/description/describe';
import { partName } from '../../model/results/names';
import { isProvedOverload, loadName } from '../../model/results/overload';
import { stopsService } from '../../model/results/service';
import { stopsMoreThanIsLost } from '../../model/results/state';
import { type AfterLoss, type Breach, breachesBeforeRepair } from '../conditions/breaches';
import { busyLinkAfter, linkWords } from '../conditions/busy-link';
import { overloadToday } from '../judge/after-loss';
import { survivalClasses } from '../judge/data-classes';
import type { LossLevel } from '../judge/losses';

/** The headlines about any one domain of a level. */
const general = {
  outage: { ...tr('Losing one {level} can stop the cluster'), short: tr('{level} loss stops service') },
  partial: {
    ...tr('Losing one {level} can take {share} of {data} offline'),
    short: tr('{level} loss takes {share} offline'),
  },
  loss: {
    ...tr('Losing one {level} can destroy {share} of {data}'),
    short: tr('{level} loss destroys data'),
  },
  partialLoss: {
    ...tr('Losing one {level} can take {offline} of {data} offline and destroy {share}'),
    short: tr('{level} loss destroys data'),
  },
  unwritable: {
    ...tr('Losing one {level} can stop writes, because a disk is full'),
    short: tr('{level} loss stops writes'),
  },
  noProxy: { ...tr('Losing one {level} can stop every TiProxy'), short: tr('{level} loss stops service') },
  overload: { ...tr('Losing one {level} can overload {scope}'), short: tr('{level} loss overloads {scope}') },
};

/** The same headlines about certain domains. `{places}` is like `zone z1`, and `{names}` is like `z1`. */
const named: typeof general = {
  outage: { ...tr('Losing {places} can stop the cluster'), short: tr('Losing {names} stops service') },
  partial: {
    ...tr('Losing {places} can take {share} of {data} offline'),
    short: tr('Losing {names} takes {share} offline'),
  },
  loss: {
    ...tr('Losing {places} can destroy {share} of {data}'),
    short: tr('Losing {names} destroys data'),
  },
  partialLoss: {
    ...tr('Losing {places} can take {offline} of {data} offline and destroy {share}'),
    short: tr('Losing {names} destroys data'),
  },
  unwritable: {
    ...tr('Losing {places} can stop writes, because a disk is full'),
    short: tr('Losing {names} stops writes'),
  },
  noProxy: { ...tr('Losing {places} can stop every TiProxy'), short: tr('Losing {names} stops service') },
  overload: { ...tr('Losing {places} can overload {scope}'), short: tr('Losing {names} overloads {scope}') },
};

const messages = {
  overloaded: { ...tr('{scope} is overloaded even without a failure'), short: tr('{scope} is overloaded') },
  city: tr('the city {name}'),
  someOffline: tr('{level} loss takes some data offline'),
};

const bases = {
  all: trAs('whose data a share is of', 'the data'),
  named: trAs('whose data a share is of', 'the data under {names}'),
  usual: trAs('whose data a share is of', 'the data under the default rules'),
  unnamed: trAs('whose data a share is of', 'one rule’s data'),
};

/** The most domains that a headline names. */
const maxNamedDomains = 2;

/** The most characters of a name for which a lens has room. */
const maxShortNameLength = 10;

/**
 * Returns the headlines for a breach that is certain, the most exact first. `level` is the word for one domain.
 * `harm` chooses the words, if not the worst that the loss does.
 */
export function harmHeadlines(
  described: Description,
  breach: Breach,
  after: AfterLoss,
  lossLevel: LossLevel,
  level: string,
  harm = harmOf(breach, after),
): Message[] {
  const link = breach.what === 'links' ? after.link : undefined;
  const already = harm === 'overload' && overloadedAlready(described, link !== undefined);
  if (already) return [already];
  const overload = after.load.busy.find(isProvedOverload);
  const scope = link ? linkWords(link).name : overload && loadName(overload);
  const paths = fatalPaths(described, breach, lossLevel);
  const isNamed = paths.length > 0 && paths.length <= maxNamedDomains;
  const args = {
    level,
    share: printShare(breach.amount),
    offline: printShare(mostOffline(after, lossLevel, isNamed ? paths : undefined)),
    ...(scope && { scope }),
  };
  const wholes = basesOf(described, after);
  // A lens has no room for the base of a share, so it leaves the share out.
  const shortOf = ({ short }: Template) =>
    harm === 'partial' && wholes.length > 1 ? messages.someOffline : short;
  const worded = (template: Template, short: Template | undefined, more?: MessageArguments) =>
    wholes.map((data) => message({ ...template, ...(short && { short }) }, { ...args, ...more, data }));
  if (!isNamed) return worded(general[harm], shortOf(general[harm]));
  const key = lossLevel.level.level;
  // A label such as `zone` would mislead where its values are cities.
  const isCity = isZoneLevel(key) && key === distanceLabelsOf(described.source.cluster).region;
  const namesOf = (withLevel: boolean) =>
    paths.map((path) => partName(path, { withLevel, among: described.nodes }));
  const names = namesOf(false);
  const places = isCity ? names.map((name) => message(messages.city, { name })) : namesOf(true);
  const short = shortOf((names.join(' or ').length <= maxShortNameLength ? named : general)[harm]);
  const where = { places: listOf(places, 'or'), names: listOf(names, 'or') };
  return [named, general].flatMap((templates) => worded(templates[harm], short, where));
}

/** Returns the headline if a link, or else a node, is overloaded without a further failure. */
function overloadedAlready(described: Description, isOfLink: boolean): Message | undefined {
  if (isOfLink) {
    const link = busyLinkAfter(described, []);
    return link?.status === 'failed' ? linkWords(link).already : undefined;
  }
  const overload = overloadToday(described);
  return overload && message(messages.overloaded, { scope: loadName(overload) });
}

/** Returns the words for the data that the shares of a loss are shares of, the most exact first. */
function basesOf(described: Description, { quorums: { under = [] } }: AfterLoss): Message[] {
  if (under.length === 0 && survivalClasses(described).length < 2) return [message(bases.all)];
  const exact = message(under.length === 0 ? bases.usual : bases.named, { names: listOf(under) });
  return [exact, message(bases.unnamed)];
}

/** Returns the largest share of the same data that a loss of this level takes offline. It may not be the loss that destroys most. */
function mostOffline(
  { quorums }: AfterLoss,
  { losses }: LossLevel,
  paths: readonly string[] | undefined,
): number {
  const alike = losses.filter(
    ({ domains, after }) =>
      `${after.quorums.under}` === `${quorums.under}` &&
      (!paths || domains.some(({ path }) => paths.includes(path))),
  );
  return Math.max(quorums.offline, ...alike.map(({ after }) => after.quorums.offline));
}

function harmOf({ cause, amount }: Breach, { service, quorums }: AfterLoss): keyof typeof general {
  switch (cause) {
    case 'data-lost':
      return stopsMoreThanIsLost(quorums.offline, amount) ? 'partialLoss' : 'loss';
    case 'offline':
      return amount >= 1 || stopsService(service) ? 'outage' : 'partial';
    case 'no-tiproxy':
      return 'noProxy';
    case 'busy-link':
      return 'overload';
    case 'unwritable':
    case 'overload':
      return cause;
    default:
      return 'outage';
  }
}

/**
 * Returns the domains whose loss does the harm of `breach`. Returns none for machines, whose addresses are too long for
 * a headline, and none if every loss of the level fails, because a name would suggest that the others are safe.
 */
function fatalPaths(described: Description, breach: Breach, { level, losses }: LossLevel): string[] {
  if (level.isMachine || isMachineLevel(level.level) || level.level === 'store' || described.hasUnnamedZones)
    return [];
  const judged = losses.map(({ domains, after }) => ({
    domains,
    failures: breachesBeforeRepair(described, after).filter(({ status }) => status === 'failed'),
  }));
  if (judged.every(({ failures }) => failures.length > 0)) return [];
  return judged
    .filter(({ failures }) => failures.some(({ cause }) => cause === breach.cause))
    .flatMap(({ domains }) => domains.map(({ path }) => path));
}
