/** The causes of too few or too many Regions on a store, apart from its disk. Sources are files of tikv/pd. */

import { groupBy } from '../../../../base/collections/maps';
import { remembered } from '../../../../base/collections/remembered';
import { sum } from '../../../../base/collections/sum';
import { message, tr } from '../../../../base/messages/message';
import { printDuration } from '../../../../base/units/print';
import { defaultPeersPerMinute } from '../../../../engines/placement/controller/store-limit';
import { matchesConstraints } from '../../../../engines/placement/label-constraint';
import type { Store } from '../../../../engines/placement/model/store';
import { labelValue } from '../../../../engines/placement/store/label';
import { voterCount } from '../../../../model/description/classes';
import { pdCommand } from '../../../actions/pd-ctl';
import type { Cause } from '../cause';
import { leastGap } from '../cause';
import type { Evidence } from '../evidence';
import { settlingMs } from './leaders';

function addedPerMinute({ cluster }: Evidence, { id }: Store): number {
  return cluster.storeLimits(id, 'add-peer') || defaultPeersPerMinute.tikv;
}

/** Source: TiDB's documentation, pd-scheduling-best-practices. */
export const stillFilling: Cause = {
  id: 'still-filling',
  name: tr('a new store that is still filling'),
  isHarmless: true,
  prove: (evidence, { store }) => {
    const [uptimeMs, limit] = [evidence.statusOf(store)?.uptimeMs, addedPerMinute(evidence, store)];
    if (uptimeMs === undefined) return 'unseen';
    const possible = (limit * uptimeMs) / 60_000;
    // A store that has received next to nothing of what its limit allows is held up by something else.
    const isFilling =
      uptimeMs < settlingMs || (possible < evidence.median('regions') && store.regionCount > possible / 10);
    const args = { time: printDuration(uptimeMs), limit };
    return (
      limit >= 1 &&
      isFilling && {
        text: message(tr('It started {time} ago, and PD adds up to {limit} Regions a minute.'), args),
      }
    );
  },
};

/** PD counts a Region of at most 1 MiB as empty, and moves it only in a cluster of under 100. Source: region_filters.go. */
export const emptyRegions: Cause = {
  id: 'empty-regions',
  name: tr('empty Regions'),
  prove: (evidence) =>
    evidence.median('size') <= evidence.median('regions') &&
    evidence.cluster.data.regions >= 100 && {
      text: message(tr('The Regions are empty, and PD does not balance empty Regions. Let PD merge them.')),
    },
};

/** PD v8.5.0 keeps waiting at the old rate until it restarts. Source: tikv/pd#10131. */
export const tinyStoreLimit: Cause = {
  id: 'store-limit',
  name: tr('a tiny store limit'),
  needs: ['config'],
  prove: (evidence, { store }) => {
    const limit = addedPerMinute(evidence, store);
    return (
      limit < 1 && {
        text: message(tr('Its store limit lets PD add {limit} Regions a minute.'), { limit: String(limit) }),
        cure: () =>
          evidence.step(
            message(
              tr(
                'Raise the limit. Then restart the PD members one by one, because PD keeps waiting at the old rate.',
              ),
            ),
            pdCommand(`store limit ${store.id} ${defaultPeersPerMinute.tikv}`),
          ),
      }
    );
  },
};

/** Source: pkg/core/store.go, CompareLocation. */
export const missingLabel: Cause = {
  id: 'missing-label',
  name: tr('a missing label'),
  needs: ['config'],
  prove: (evidence, { store }) => {
    const level = evidence
      .levels()
      .find((key) => !labelValue(store, key) && evidence.up.some((one) => labelValue(one, key)));
    return (
      level !== undefined && {
        text: message(
          tr('It has no label {level}, so PD counts it as being in the same {level} as every other store.'),
          { level },
        ),
        cure: () =>
          evidence.step(
            message(
              tr(
                'Add {level} to the `server.labels` of this store. `regionwise change` then gives the steps.',
              ),
              { level },
            ),
          ),
      }
    );
  },
};

/** Returns the rules that may use each store, as a text that is equal for equal rules. */
const rulesByStore = remembered(({ up, cluster }: Evidence) => {
  const rules = cluster.rules?.rules ?? [];
  const keyOf = (store: Store) =>
    `${rules.map((rule) => matchesConstraints(store, rule.labelConstraints))} ${labelValue(store, 'specialUse')}`;
  return [...groupBy(up, keyOf).values()];
});

/** Source: pkg/schedule/filter/filters.go. */
export const ruleExcludes: Cause = {
  id: 'rule-excludes',
  name: tr('a placement rule that treats it differently'),
  isHarmless: true,
  needs: ['rules'],
  prove: (evidence, { store }) => {
    const groups = rulesByStore(evidence);
    const own = groups.find((group) => group.includes(store)) ?? [];
    return (
      groups.length > 1 &&
      isTypicalOf(own, store, evidence) && {
        text: message(tr('The placement rules give it other data than they give the other stores.')),
      }
    );
  },
};

/** Returns true if a store holds about as much as the rest of a group. Only then can the group explain what it holds. */
function isTypicalOf(group: readonly Store[], store: Store, { isMeasured }: Evidence): boolean {
  const mean = sum(group.map(({ regionCount }) => regionCount)) / group.length;
  return !isMeasured || Math.abs(store.regionCount - mean) <= mean / 3 + leastGap;
}

/** Source: TiDB's documentation, pd-scheduling-best-practices. */
export const unevenZones: Cause = {
  id: 'uneven-zones',
  name: tr('zones with different numbers of stores'),
  isHarmless: true,
  prove: (evidence, { store, has }) => {
    let siblings = evidence.up;
    let replicas = voterCount(evidence.cluster.classes[0]?.rules ?? []);
    for (const level of evidence.levels()) {
      const domains = groupBy(siblings, (one) => labelValue(one, level));
      const name = labelValue(store, level);
      const own = domains.get(name) ?? [store];
      // A domain takes no more than its part of each Region. With few domains, it must also take no less.
      const most = Math.ceil(replicas / domains.size);
      const evenShare = (replicas * own.length) / siblings.length;
      const isForced = has === 'less' ? evenShare > most : evenShare < Math.floor(replicas / domains.size);
      if (name !== '' && isForced && isTypicalOf(own, store, evidence))
        return {
          text: message(
            tr(
              'PD keeps the replicas of a Region in different {level}s. Its {level} {name} has {count} of the {all} stores, and each {level} gets its replicas whatever its size.',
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
};
