/** What keeps PD from making copies for which there are places: settings that stop it, and disks without room. */

import { type Language, type Message, message } from '../../base/messages/message';
import { printShare } from '../../base/units/print';
import type { Description } from '../../model/description/describe';
import type { Refill, Shortfall } from '../../simulator/pd/refill';
import { togetherMessage } from '../../simulator/pd/together';
import { standing } from '../diagnosis/messages/reasons';
import { repairWords } from '../diagnosis/messages/repair';
import { obstaclesOf } from '../diagnosis/repair-obstacles';
import type { SurvivalModel } from './model';

/** `blocked`: copies stay missing. `same-machine`: other disks are full, so that two of a Region share a machine. */
export interface HeldUp {
  readonly outcome: 'blocked' | 'same-machine';
  readonly why: Message;
  /** The share of the Regions that stay a copy short, where disks decide it. */
  readonly lacking?: number;
  /** By the store's id, where PD rebuilt a part of the copies. */
  readonly usedBytes?: ReadonlyMap<number, number> | undefined;
}

/** Different levels ask about the same stores: answers are kept as long as the Regions that were played. */
const answers = new WeakMap<Refill, Map<string, HeldUp | undefined>>();

/** `failed`: indexes of the stores among those of TiKV. Nothing where all copies come back, each on its own machine. */
export function heldUp(
  model: SurvivalModel,
  failed: ReadonlySet<number>,
  language: Language,
): HeldUp | undefined {
  const { cluster, data } = model;
  const { haltScheduling, replicaScheduleLimit } = cluster.view.config.schedule;
  if (haltScheduling) return { outcome: 'blocked', why: message(standing.halted) };
  if (replicaScheduleLimit === 0) return { outcome: 'blocked', why: message(standing['replica-limit-zero']) };
  const refill = model.refill();
  const places = [...cluster.stores.keys()].filter((place) => cluster.stores[place]?.node.role === 'tikv');
  const gone = [...failed].flatMap((index) => places[index] ?? []).sort((a, b) => a - b);
  if (refill === undefined || refill.isRoomSure(gone)) return undefined;
  const known = answers.get(refill) ?? new Map<string, HeldUp | undefined>();
  answers.set(refill, known);
  const key = JSON.stringify([gone, [...data.parts], language]);
  if (!known.has(key)) known.set(key, played(cluster, refill.after(gone, data.parts), language));
  return known.get(key);
}

function played(
  cluster: Description,
  { world, lacking, regions, together }: Shortfall,
  language: Language,
): HeldUp | undefined {
  if (lacking.length === 0) {
    const [why] = togetherMessage(together);
    return why === undefined ? undefined : { outcome: 'same-machine', why };
  }
  const [first] = obstaclesOf(cluster, world, lacking, language, 1);
  const share = printShare(lacking.length / regions);
  const usedBytes = new Map(world.now.stores.map((store) => [store.id, store.usedBytes]));
  return {
    outcome: 'blocked',
    lacking: lacking.length / regions,
    usedBytes,
    why: message(repairWords.stays, { share, why: first?.sentence ?? '' }),
  };
}
