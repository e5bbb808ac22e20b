/** Defines the points from which the verdict of `why` is built. The JSON joins them into one text, and a screen ranks them. */

import type { Wording } from '../../base/messages/message';
import { paragraph } from '../../base/messages/punctuation';
import type { Unrendered } from '../../base/messages/rendered';
import type { Remark, Topic } from '../../model/results/statements/remark';
import type { Obstacle, WhyResult } from '../../model/results/why-result';

/** Where each kind of point stands if the headline is about PD's scheduling. */
const places = {
  'no-pd': { part: 'reason', rank: 'vital' },
  'no-quorum': { part: 'why', rank: 'vital' },
  stuck: { part: 'why', rank: 'main' },
  'stuck-cause': { part: 'reason', rank: 'main' },
  'left-alone': { part: 'why', rank: 'detail' },
  obstacle: { part: 'reason', rank: 'main' },
  placed: { part: 'reason', rank: 'main' },
  repair: { part: 'reason', rank: 'main' },
  moves: { part: 'reason', rank: 'main' },
  region: { part: 'reason', rank: 'main' },
  failover: { part: 'why', rank: 'main' },
  bucket: { part: 'why', rank: 'vital' },
  'same-machine': { part: 'also', rank: 'vital', status: 'warning' },
  room: { part: 'assumed', rank: 'vital' },
  'pd-unknown': { part: 'assumed', rank: 'vital' },
  unseen: { part: 'reason', rank: 'main' },
  'no-load': { part: 'assumed', rank: 'vital' },
  look: { part: 'todo', rank: 'main' },
  listed: { part: 'why', rank: 'main' },
} as const satisfies Record<string, Pick<Remark, 'part' | 'rank' | 'status'>>;

export type DiagnosisPoint = Unrendered<Remark>;

export interface Diagnosis {
  /** True if nothing blocks PD. */
  readonly ok: boolean;
  readonly points: readonly DiagnosisPoint[];
}

export function point(
  id: keyof typeof places,
  text: Wording,
  topic: Topic = `scheduling:${id}`,
): DiagnosisPoint {
  return { id, topic, text, ...places[id] };
}

/** The codes of obstacles, stuck Regions and causes that mean the same as another code. */
const synonyms: Readonly<Record<string, string>> = {
  'replica-schedule-limit-zero': 'replica-limit-zero',
  'isolation-too-few': 'isolation',
  'rule-no-store': 'label-constraint',
  'rule-too-few-stores': 'label-constraint',
  'fitting-have-one': 'label-constraint',
  'every-store-has-one': 'label-constraint',
  'store-slow': 'slow-store',
  'leader-weight-zero': 'leader-weight',
  'region-weight-zero': 'region-weight',
  'disk-full-for-all': 'disk-full',
  'store-disconnected': 'store-down',
};

/** Returns the topic of an obstacle's code, of the reason why Regions are stuck, or of a cause's id. */
export function causeTopic(code: string): Topic {
  return `cause:${synonyms[code] ?? code}`;
}

export function obstaclePoints(obstacle: Unrendered<Obstacle> | undefined): DiagnosisPoint[] {
  return obstacle ? [point('obstacle', obstacle.sentence, causeTopic(obstacle.code))] : [];
}

/** Returns the fields of a result that hold a diagnosis. */
export function verdictFields({
  ok,
  points,
}: Diagnosis): Pick<Unrendered<WhyResult>, 'verdict' | 'statements'> {
  return { verdict: { ok, sentence: paragraph(points.map(({ text }) => text)) }, statements: points };
}

export function pointsOf(result: Unrendered<WhyResult>): readonly DiagnosisPoint[] {
  return result.statements ?? [];
}
