/** Lists the remarks of `size`. A new remark is one row here. */

import type { Wording } from '../../base/messages/message';
import type { Unrendered } from '../../base/messages/rendered';
import { manyRegionsOf, regionsAfterRepairNote, splitByKeysNote } from '../../model/capacity/many-regions';
import type { Description } from '../../model/description/describe';
import { outrankedVariables } from '../../model/description/settings/outranked-variables';
import { isChangedBy, type RemedyChoice } from '../../model/results/remedy';
import type { SizeResult } from '../../model/results/size-result';
import {
  type Rank,
  type Remarked,
  type RemarkRow,
  remarksFrom,
  remarksOf,
  type Topic,
} from '../../model/results/statements/remark';
import { scaledSizeNotes } from '../../model/sizing/data-unit';
import { regionCuresOf } from '../../model/sizing/tables/other-limits';
import { speedNotes } from '../conditions/disk-speed';
import { capacityNotes } from './disk-contents/capacity-setting';
import { savedVolumeRemarks } from './disk-contents/saved-volumes';
import { growthRemarks } from './growth-source';
import {
  compressionNotes,
  measuredNodesNotes,
  measuredPremises,
  placeholderNotes,
  statedFillNotes,
} from './measured-notes';
import { largeCacheNotes } from './memory/large-caches';
import { littleMemoryNotes } from './memory/little-memory';
import { newTablesNote } from './memory/new-tables';
import type { Order } from './order';
import { diskSpeedMonths } from './outcome';
import { smallFirstDiskNotes, unknownDiskNotes } from './verdict/disks';
import { causesShortage, limitingSettingsOf } from './verdict/limiting-settings';
import { ownDisksQuestion } from './verdict/own-disks';
import { plannedLossOf } from './verdict/planned-loss';
import type { QueryDoubt } from './verdict/query-cost';
import { throttleNotes } from './verdict/throttle-notes';
import { armNotes, volumeNotes } from './verdict/type-notes';

const queryGuessId = 'query-guess';

/** Returns true if `queryCost.doubt` gives the same advice to measure as the guess of the verdict. */
export function isGuessDoubted(result: Pick<SizeResult, 'outcome'> & Remarked): boolean {
  return remarksOf(result).some(
    ({ id, topic }) => id === queryGuessId && topic === `cpu:${result.outcome.guess?.load}`,
  );
}

/** Returns the remarks, and the two that have their own keys. `problem` says why no count is enough. */
export function sizeRemarks(
  described: Description,
  orders: readonly Order[],
  horizon: number,
  found: RemedyChoice,
  problem: Wording | undefined,
  queryDoubt: QueryDoubt | undefined,
): Unrendered<Pick<SizeResult, 'statements' | 'manyRegions' | 'plannedLoss'>> {
  const { cluster } = described.demand.subject;
  const volumes = volumeNotes(cluster, orders);
  const many = manyRegionsOf(cluster, () => described);
  const planned = problem ? undefined : plannedLossOf(described, orders, horizon);
  const warning = (id: string, topic: Topic, rank: Rank, texts: RemarkRow['texts']): RemarkRow => ({
    id,
    topic,
    part: 'also',
    rank,
    status: 'warning',
    texts,
  });
  const note = (id: string, part: RemarkRow['part'], texts: RemarkRow['texts']): RemarkRow => ({
    id,
    topic: `measurements:${id}`,
    part,
    rank: 'main',
    texts,
  });
  const manyRegions = many?.severity === 'warning' ? many.text : newTablesNote(described);
  // The options of such an order say it already, unless PD's settings or small tables are the cause.
  const isForRegions = orders.some(({ short, because }) => short && because === 'regions');
  const cures = isForRegions ? regionCuresOf(described.demand) : undefined;
  const isCured = cures?.largerRegions && !cures.merging;
  const statements = remarksFrom([
    warning('own-disks', 'disks:shared', 'vital', [ownDisksQuestion(described, orders, horizon)?.note]),
    warning('small-first-disk', 'disks:tiflash', 'main', smallFirstDiskNotes(cluster)),
    ...savedVolumeRemarks(cluster, orders),
    warning('little-memory', 'least-machines', 'main', littleMemoryNotes(cluster)),
    { ...warning('unknown-disks', 'disks', 'main', unknownDiskNotes(described, horizon)), status: 'unknown' },
    {
      ...warning('disk-speed', 'disk-speed', 'main', []),
      ...speedNotes(described, diskSpeedMonths(orders, horizon)),
      status: 'unknown',
    },
    warning('many-regions', 'regions', isCured ? 'detail' : 'main', [manyRegions]),
    warning('regions-after-repair', 'regions:repair', 'main', [many && regionsAfterRepairNote(described)]),
    {
      id: 'planned-loss',
      topic: 'count:loss',
      part: 'assumed',
      rank: planned?.isZoneDearer ? 'main' : 'detail',
      texts: [planned?.text],
    },
    {
      id: 'split-keys',
      topic: 'regions:keys',
      part: 'why',
      rank: 'main',
      texts: [splitByKeysNote(described)],
    },
    ...growthRemarks(described.demand),
    note('premise', 'assumed', measuredPremises(described, orders)),
    {
      ...note('capacity', 'also', capacityNotes(cluster, orders, found)),
      rank: 'vital',
      status: 'warning',
    },
    note(
      'outranked',
      'assumed',
      outrankedVariables(described).map(({ sentence }) => sentence),
    ),
    ...limitingSettingsOf(described).map((setting): RemarkRow => {
      const { key, fact, advice, topic } = setting;
      const id = `limit-${key}`;
      return advice && causesShortage(setting, orders) && !isChangedBy(found, key)
        ? {
            ...note(id, 'also', [advice]),
            ...(topic && { topic }),
            rank: 'vital',
            status: 'warning',
          }
        : note(id, 'why', topic ? [] : [fact]);
    }),
    note(
      'throttle',
      'why',
      throttleNotes(described).filter((one) => one !== problem),
    ),
    note('volume-limit', 'why', volumes.limit),
    note('volume-speed', 'assumed', volumes.assumed),
    note('arm', 'assumed', armNotes(cluster)),
    note('stated-fill', 'why', statedFillNotes(described)),
    note('scaled-size', 'assumed', scaledSizeNotes(described.demand)),
    note('placeholder', 'why', placeholderNotes(described)),
    { ...note('compression', 'also', compressionNotes(described)), status: 'warning' },
    note('measured-nodes', 'assumed', measuredNodesNotes(described, orders)),
    {
      id: 'large-cache',
      topic: 'memory:caches',
      part: 'why',
      rank: 'main',
      texts: largeCacheNotes(described),
    },
    // The key `queryCost.doubt` has this text, followed by the advice.
    {
      id: queryGuessId,
      topic: `cpu:${queryDoubt?.role}`,
      part: 'assumed',
      rank: 'main',
      texts: [queryDoubt?.guess],
    },
  ]);
  return { statements, ...(planned && { plannedLoss: planned.text }), ...(manyRegions && { manyRegions }) };
}
