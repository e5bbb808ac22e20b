/** The causes of too few or too many Regions on a store, apart from its disk. Sources are files of tikv/pd. */

import { groupBy } from '../../../../base/collections/maps';
import { remembered } from '../../../../base/collections/remembered';
import { sum } from '../../../../base/collections/sum';
import { message, tr } from '../../../../base/messages/message';
import { printDuration } from '../../../../base/units/print';
import { defaultPeersPerMinute } from '../../../../engines/placement/controller/store-limit';
import { emptyRegionSizeMib } from '../../../../engines/placement/filter/region-filter';
import { specialUseKey } from '../../../../engines/placement/filter/simple';
import { matchesConstraints } from '../../../../engines/placement/label-constraint';
import type { PdRule } from '../../../../engines/placement/model/rule';
import { labelValue } from '../../../../engines/placement/store/label';
import { initialRegionCount } from '../../../../engines/placement/store/state';
import { voterCount } from '../../../../model/description/classes';
import { pdCommand } from '../../../actions/pd-ctl';
import { causeOf, leastGap, type Proof } from '../cause';
import type { EvidenceOf } from '../evidence';
import { figures, type StoreWith } from '../fields';
import { settlingMs } from './leaders';

type Counted = StoreWith<'regionCount'>;

function addedPerMinute({ described }: EvidenceOf<never>, { id }: StoreWith<never>): number {
  return described.storeLimits(id, 'add-peer') || defaultPeersPerMinute.tikv;
}

/** Returns the number of Regions in the cluster. The description has PD's count only if the list shows the disks too. */
export function regionCountOf({
  described: { data, demand },
  tikv,
  isMeasured,
}: EvidenceOf<'regionCount'>): number {
  if (!isMeasured || demand.subject.measured.regions?.isCounted) return data.regions;
  return Math.round(sum(tikv.map(({ store }) => store.regionCount)) / demand.subject.copies);
}

/** Returns true if a store has not run long enough to receive its share under its store limit. */
export function isFilling(
  evidence: EvidenceOf<'regionCount'>,
  store: StoreWith<'uptimeMs' | 'regionCount'>,
): boolean {
  const limit = addedPerMinute(evidence, store);
  const possible = (limit * store.uptimeMs) / 60_000;
  // A store that has received next to nothing of what its limit allows is held up by something else.
  const keepsPace = possible < evidence.median(figures.regions) && store.regionCount > possible / 10;
  return limit >= 1 && (store.uptimeMs < settlingMs || keepsPace);
}

/** Source: TiDB's documentation, pd-scheduling-best-practices. */
export const stillFilling = causeOf({
  id: 'still-filling',
  name: tr('a new store that is still filling'),
  isHarmless: true,
  fields: ['uptimeMs', 'regionCount'],
  prove: (evidence, { store }) =>
    isFilling(evidence, store) && {
      text: message(tr('The store started {time} ago, and PD adds up to {limit} Regions a minute.'), {
        time: printDuration(store.uptimeMs),
        limit: addedPerMinute(evidence, store),
      }),
    },
});

/** PD counts a Region of at most 1 MiB as empty, and moves it only in a cluster of under 100. Source: region_filters.go. */
export const emptyRegions = causeOf({
  id: 'empty-regions',
  name: tr('empty Regions'),
  fields: ['regionCount', 'regionSizeMib'],
  prove: (evidence) =>
    evidence.median(figures.size) <= emptyRegionSizeMib * evidence.median(figures.regions) &&
    regionCountOf(evidence) >= initialRegionCount && {
      text: message(
        tr('The cluster’s Regions are empty. PD merges empty Regions instead of balancing them.'),
      ),
    },
});

/** PD v8.5.0 keeps waiting at the old rate until it restarts. Source: tikv/pd#10131. */
export const tinyStoreLimit = causeOf({
  id: 'store-limit',
  name: tr('a tiny store limit'),
  needs: ['config'],
  fields: [],
  prove: (evidence, { store }) => {
    const limit = addedPerMinute(evidence, store);
    return (
      limit < 1 && {
        text: message(tr('The store limit lets PD add only {limit} Regions a minute to this store.'), {
          limit: String(limit),
        }),
        cure: () =>
          evidence.step(
            message(
              tr(
                'Raise the store limit. Then restart the PD members one by one, because PD keeps the old rate until it restarts.',
              ),
            ),
            pdCommand(`store limit ${store.id} ${defaultPeersPerMinute.tikv}`),
          ),
      }
    );
  },
});

/** Source: pkg/core/store.go, CompareLocation. */
export const missingLabel = causeOf({
  id: 'missing-label',
  name: tr('a missing label'),
  needs: ['config'],
  fields: ['labels'],
  prove: (evidence, { store }) => {
    const level = evidence
      .levels()
      .find((key) => !labelValue(store, key) && evidence.up.some((one) => labelValue(one, key)));
    return (
      level !== undefined && {
        text: message(
          tr(
            'The store has no {level} label, so PD assumes that it is in the same {level} as a Region’s other replicas. To keep the replicas apart, PD prefers the stores that have the label.',
          ),
          { level },
        ),
        cure: () =>
          evidence.step(
            message(
              tr(
                'Add a {level} label to the `server.labels` of this store.<cli> `regionwise change` then gives the steps that apply it to the running cluster.</cli>',
              ),
              { level },
            ),
          ),
      }
    );
  },
});

/** Returns the rules that may use each store, as a text that is equal for equal rules. */
const rulesByStore = remembered(({ up, described }: EvidenceOf<'labels' | 'regionCount'>) => {
  const rules = described.rules?.rules ?? [];
  const keyOf = (store: StoreWith<'labels'>) =>
    `${rules.map((rule) => matchesConstraints(store, rule.labelConstraints))} ${labelValue(store, specialUseKey)}`;
  return [...groupBy(up, keyOf).values()];
});

function withoutRule(evidence: EvidenceOf<never>, store: StoreWith<'labels'>): Proof {
  const labels = store.labels.map(({ key, value }) => `${key}=${value}`).join(', ') || '–';
  return {
    isHarmful: true,
    text: message(tr('No placement rule matches the store’s labels ({labels}), so PD gives it no replica.'), {
      labels,
    }),
    cure: () =>
      evidence.step(
        message(tr('If it should hold data, correct its labels or the constraints of the rules.')),
        pdCommand('config placement-rules show'),
      ),
  };
}

/** Source: pkg/schedule/filter/filters.go. */
export const ruleExcludes = causeOf({
  id: 'rule-excludes',
  name: tr('a placement rule that treats this store differently'),
  isHarmless: true,
  needs: ['rules'],
  fields: ['labels', 'regionCount'],
  prove: (evidence, { store }) => {
    const { rules, standings } = evidence.described;
    const fits = ({ labelConstraints }: PdRule) => matchesConstraints(store, labelConstraints);
    if (rules !== undefined && !rules.list.some(({ applied }) => applied.some(fits)))
      return ['measured', 'stated'].includes(standings.rules) ? withoutRule(evidence, store) : 'unseen';
    const groups = rulesByStore(evidence);
    const own = groups.find((group) => group.includes(store)) ?? [];
    return (
      groups.length > 1 &&
      isTypicalOf(own, store, evidence) && {
        text: message(tr('The placement rules give this store other data than they give the other stores.')),
      }
    );
  },
});

/** Returns true if a store holds about as much as the rest of a group. Only then can the group explain what it holds. */
function isTypicalOf(group: readonly Counted[], store: Counted, { isMeasured }: EvidenceOf<never>): boolean {
  const mean = sum(group.map(({ regionCount }) => regionCount)) / group.length;
  return !isMeasured || Math.abs(store.regionCount - mean) <= mean / 3 + leastGap;
}

/** A store is clearly fuller than another if it holds this many times as much. */
export const fullerFactor = 1.25;

/** Returns the stores that hold clearly more, because larger domains take only `most` of a Region's `replicas` each. */
function takersOfRest(
  domains: readonly (readonly Counted[])[],
  replicas: number,
  most: number,
): readonly Counted[] {
  const bySize = domains.toSorted((a, b) => b.length - a.length);
  const leastShare = most / (bySize[0]?.length ?? 1);
  for (const [fullCount, domain] of bySize.entries()) {
    const rest = bySize.slice(fullCount).flat();
    const share = (replicas - fullCount * most) / rest.length;
    if (share * domain.length <= most) return share > fullerFactor * leastShare ? rest : [];
  }
  return [];
}

/** Source: TiDB's documentation, pd-scheduling-best-practices. */
export const unevenZones = causeOf({
  id: 'uneven-zones',
  name: tr('zones with different numbers of stores'),
  isHarmless: true,
  fields: ['labels', 'regionCount'],
  prove: (evidence, { store, has }) => {
    let siblings = evidence.up;
    let replicas = voterCount(evidence.described.classes[0]?.rules ?? []);
    for (const level of evidence.levels()) {
      const domains = groupBy(siblings, (one) => labelValue(one, level));
      const name = labelValue(store, level);
      const own = domains.get(name) ?? [store];
      // A domain takes no more than its part of each Region. With few domains, it must also take no less.
      const most = Math.ceil(replicas / domains.size);
      const evenShare = (replicas * own.length) / siblings.length;
      const isForced = has === 'less' ? evenShare > most : evenShare < Math.floor(replicas / domains.size);
      const takers = has === 'more' ? takersOfRest([...domains.values()], replicas, most) : [];
      const alike: readonly Counted[] = isForced ? own : takers;
      if (name !== '' && alike.includes(store) && isTypicalOf(alike, store, evidence))
        return {
          text: message(
            tr(
              'PD keeps the replicas of a Region in different {level}s. So the fewer stores a {level} has, the more each of them holds. This store is in {level} {name}, which has {count} of the {all} stores.',
            ),
            { level, name, count: own.length, all: siblings.length },
          ),
          cure: () =>
            evidence.step(
              message(tr('To use the disks evenly, give each {level} the same number of stores.'), { level }),
            ),
        };
      [siblings, replicas] = [own, most];
    }
    return undefined;
  },
});
