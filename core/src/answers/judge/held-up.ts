/** What keeps PD from making copies for which there are places: settings that stop it, and disks without room. */

import { cached } from '../../base/collections/maps';
import { remembered } from '../../base/collections/remembered';
import { type Message, message } from '../../base/messages/message';
import { printShare } from '../../base/units/print';
import { roomAfter } from '../../model/capacity/room-after';
import type { Description } from '../../model/description/describe';
import type { Node } from '../../model/description/nodes';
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
  /** Whether full disks are among the causes. Copies also stay missing where too few stores are left. */
  readonly lacksRoom?: boolean;
}

/** Different levels ask about the same stores, so each play is kept as long as its Regions. */
const plays = remembered((_: Refill) => new Map<string, HeldUp | undefined>());

/** Returns the setting that stops all repair. Undefined where there is none. */
export function repairStop({
  view,
}: Description): { readonly setting: string; readonly why: Message } | undefined {
  const { haltScheduling, replicaScheduleLimit } = view.config.schedule;
  if (haltScheduling) return { setting: 'halt-scheduling', why: message(standing.halted) };
  return replicaScheduleLimit === 0
    ? { setting: 'replica-schedule-limit 0', why: message(standing['replica-limit-zero']) }
    : undefined;
}

/** `failed`: indexes of the stores among those of TiKV. Nothing where all copies come back, each on its own machine. */
export function heldUp(model: SurvivalModel, failed: ReadonlySet<number>): HeldUp | undefined {
  const { cluster, where, data } = model;
  const why = repairStop(cluster)?.why;
  if (why !== undefined) return { outcome: 'blocked', why };
  const lost = new Set([...failed].flatMap((index) => where.stores[index] ?? []));
  const isAmple = (roomAfter(cluster, lost, 'tikv')?.state ?? 'ample') === 'ample';
  return isAmple ? undefined : play(model, lost, data.parts);
}

/** Plays PD's checkers, and returns whether some Regions stay a copy short for want of room. */
export function lacksRoom(model: SurvivalModel, lost: ReadonlySet<Node>): boolean {
  return play(model, lost, new Set(model.cluster.classes.keys()))?.lacksRoom === true;
}

function play(
  { cluster, refill: make }: SurvivalModel,
  lost: ReadonlySet<Node>,
  parts: ReadonlySet<number>,
): HeldUp | undefined {
  const refill = make();
  if (refill === undefined) return undefined;
  const gone = cluster.stores.flatMap(({ node }, place) =>
    node.role === 'tikv' && lost.has(node) ? place : [],
  );
  return cached(plays(refill), JSON.stringify([gone, [...parts]]), () =>
    played(cluster, refill.after(gone, parts)),
  );
}

function played(cluster: Description, { world, lacking, regions, together }: Shortfall): HeldUp | undefined {
  if (lacking.length === 0) {
    const [why] = togetherMessage(together);
    return why === undefined ? undefined : { outcome: 'same-machine', why };
  }
  const obstacles = obstaclesOf(cluster, world, lacking);
  const share = printShare(lacking.length / regions);
  return {
    outcome: 'blocked',
    lacking: lacking.length / regions,
    lacksRoom: obstacles.some(({ reason }) => reason === 'low-space'),
    why: message(repairWords.stays, { share, why: obstacles[0]?.sentence ?? '' }),
  };
}
