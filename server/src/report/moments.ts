import { type Language, message, render, type Template } from '#core/base/messages/message';
import { type Condition, idsIn } from '#core/model/results/absences';
import { printDuration } from '#core/model/results/amounts';
import { percent } from '#core/model/results/percent';
import type { CurvePoint, RepairResult, SimulateResult } from '#core/model/results/results';
import type { Drawing } from './drawing';
import type { Box } from './layout';

/** One step of the slider: an event, or a look at the disks while PD moves copies. */
export interface Moment {
  readonly tMs: number;
  readonly time: string;
  readonly text: string;
  /** What the cluster is like at that time. */
  readonly figures: string;
  /** Which of the events, from 0; absent between them. */
  readonly event?: number;
  /** Boxes of the drawing by what became of them: their ids. */
  readonly failed: readonly number[];
  readonly impaired: readonly number[];
  readonly outside: readonly number[];
  readonly filling: readonly number[];
  readonly low: readonly number[];
}

const said = {
  rebuilding: { en: 'PD is rebuilding copies', 'zh-cn': 'PD 正在补齐副本' },
  moving: { en: 'PD is moving copies', 'zh-cn': 'PD 正在迁移副本' },
  restarts: { en: '{id} restarts', 'zh-cn': '{id} 正在重启' },
  errors: { en: '{share} of requests fail', 'zh-cn': '{share} 的请求失败' },
  unavailable: { en: '{share} of Regions without service', 'zh-cn': '{share} 的 Region 无法服务' },
  missing: { en: '{share} with a copy missing', 'zh-cn': '{share} 的 Region 缺少副本' },
  fullest: { en: 'fullest disk {share}', 'zh-cn': '最满的磁盘已用 {share}' },
} satisfies Record<string, Template>;

/** A disk within this of the low-space line is drawn as filling. */
const nearlyLow = 0.1;

/** Steps between the events while copies are rebuilt: enough to see the disks fill, few enough for the arrow keys. */
const looksMost = 8;

/** Every event in its order, also those at one time, with some looks at the disks between them. */
export function momentsOf(result: SimulateResult, drawing: Drawing, language: Language): Moment[] {
  const { events, stores, curve, absences, operations, repair } = result;
  const { lowSpaceRatio = Number.POSITIVE_INFINITY } = result;
  const say = (template: Template, share: number) =>
    render(message(template, { share: percent(share, language) }), language);
  const chips = stores.map(({ address }) => drawing.idsOf(`store=${address}`));
  const domains = namedBoxes(result, drawing).map((box) => ({ id: box.id, members: instancesIn(box) }));
  const at = (tMs: number, text: string, event?: number): Moment => {
    // The sample before the end of a repair still lacks its last copies.
    const point =
      (tMs === repair?.endsMs ? curve.find((one) => one.tMs >= tMs) : undefined) ?? pointAt(curve, tMs);
    const full = idsIn(
      absences.filter(({ why }) => why === 'fullDisk'),
      'impaired',
      tMs,
    );
    const shares = stores.map(({ address }, index) =>
      full.has(address) ? 1 : (point?.usedShare[index] ?? 0),
    );
    const isLow = (index: number) => (shares[index] ?? 0) >= lowSpaceRatio;
    const isFilling = (index: number) => !isLow(index) && (shares[index] ?? 0) > lowSpaceRatio - nearlyLow;
    const waiting = result.unavailable.findLast((each) => each.tMs <= tMs)?.share ?? 0;
    const errors = result.client.errors.findLast((each) => each.tMs <= tMs)?.share ?? 0;
    const chipsIn = (condition: Condition) =>
      [...idsIn(absences, condition, tMs)].flatMap(drawing.idsOfInstance);
    const [failed, outside] = [chipsIn('failed'), chipsIn('outside')];
    const [down, away] = [new Set(failed), new Set(outside)];
    const whole = domains.filter(
      ({ members }) =>
        members.some((id) => down.has(id)) && members.every((id) => down.has(id) || away.has(id)),
    );
    return {
      tMs,
      time: printDuration(tMs, language),
      text,
      figures: [
        say(said.unavailable, waiting),
        ...(errors > 0 ? [say(said.errors, errors)] : []),
        ...(point === undefined ? [] : [say(said.missing, point.underReplicated)]),
        ...(result.lowSpaceRatio === undefined ? [] : [say(said.fullest, Math.max(0, ...shares))]),
      ].join(' · '),
      ...(event === undefined ? {} : { event }),
      failed: [...whole.map(({ id }) => id), ...failed],
      impaired: chipsIn('impaired'),
      outside,
      filling: chips.flatMap((ids, index) => (isFilling(index) ? ids : [])),
      low: chips.flatMap((ids, index) => (isLow(index) ? ids : [])),
    };
  };
  const moments = events.map(({ tMs, subject, what }, index) => at(tMs, `${subject} ${what}`, index));
  const rebuilding = repair === null ? [] : looksDuring(result, [repair]);
  const moving = looksDuring(
    result,
    operations.filter(({ bytes }) => bytes > 0),
  ).filter((tMs) => !rebuilding.includes(tMs));
  const restarts = absences.filter(({ why }) => why === 'restart');
  return [
    ...moments,
    ...rebuilding.map((tMs) => at(tMs, said.rebuilding[language])),
    ...moving.map((tMs) => at(tMs, said.moving[language])),
    ...restarts.map(({ id, fromMs }) => at(fromMs, render(message(said.restarts, { id }), language))),
  ].sort((a, b) => a.tMs - b.tMs);
}

/** The boxes of the domains that fail at some time. A domain may be named by the end of its path. */
function namedBoxes({ failure }: SimulateResult, { boxes }: Drawing): Box[] {
  const names = failure.split(',').map((name) => `/${name.trim().toLowerCase()}`);
  return boxes.filter(({ node }) =>
    node.domains.some((domain) => names.some((name) => `/${domain.toLowerCase()}`.endsWith(name))),
  );
}

/** The ids of their chips. */
function instancesIn({ chips, boxes }: Box): number[] {
  return [...chips.map(({ id }) => id), ...boxes.flatMap(instancesIn)];
}

/** The last sample at or before a time. */
function pointAt(curve: readonly CurvePoint[], tMs: number): CurvePoint | undefined {
  return curve.findLast((point) => point.tMs <= tMs) ?? curve[0];
}

/** Times at which copies are under way, spread evenly over the samples. */
function looksDuring(
  { curve }: SimulateResult,
  spans: readonly Pick<RepairResult, 'startsMs' | 'endsMs'>[],
): number[] {
  // Between two repairs, and where one is stuck, no disk changes.
  const changes = curve.filter(({ usedShare }, at) =>
    usedShare.some((share, store) => share > (curve[at - 1]?.usedShare[store] ?? share)),
  );
  const during = changes
    .map(({ tMs }) => tMs)
    .filter((tMs) =>
      spans.some(
        ({ startsMs, endsMs }) => startsMs !== null && tMs > startsMs && (endsMs === null || tMs < endsMs),
      ),
    );
  const step = Math.max(1, Math.ceil(during.length / looksMost));
  return during.filter((_, index) => index % step === step - 1);
}
