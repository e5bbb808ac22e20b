/** From today's cluster and the wanted one to a runbook that has been played. */

import { type Language, message, render, type Template } from '../../base/messages/message';
import type { Place } from '../../base/text/node';
import { printMinutes } from '../../model/results/amounts';
import type { ChangedLine, ChangeResult } from '../../model/results/change-result';
import { add } from '../../model/sizing/intervals';
import type { Resolved } from '../../simulator/play/script/failure';
import { assumptionsOf } from '../simulate/assumptions';
import type { Ending } from '../simulate/ending';
import { playingOut } from '../simulate/simulate';
import { differenceOf } from './difference/difference';
import { phrasesOf } from './difference/phrases';
import { impossible } from './impossible';
import { changeOutcome } from './outcome';
import { pdSettings, recordPdSettings } from './phases/pd-settings';
import { placement } from './phases/placement';
import { removeServers } from './phases/scale-in';
import { addServers } from './phases/scale-out';
import { serverSettings } from './phases/server-settings';
import { tiflash } from './phases/tiflash';
import { upgrade } from './phases/upgrade';
import { volumes } from './phases/volumes';
import { type Phase, Runbook } from './runbook';
import type { Sides } from './sides';
import { stepResult } from './step-result';
import { judgingSurvival } from './survival';
import { judgePlay } from './unsafe';

/** In the order of doing: make room, restart while no data moves, add before anything is taken away. */
const phases: readonly Phase[] = [
  volumes,
  serverSettings('first'),
  upgrade,
  serverSettings('upgraded'),
  pdSettings,
  addServers,
  placement,
  tiflash,
  serverSettings('last'),
  removeServers,
  recordPdSettings,
];

const said = {
  nothing: {
    en: 'Nothing to do: both describe the same cluster.',
    'zh-cn': '无需操作：两者描述的集群相同。',
  },
  one: { en: '1 step, about {time}', 'zh-cn': '共 1 步，约 {time}' },
  several: { en: '{count} steps, about {time}', 'zh-cn': '共 {count} 步，约 {time}' },
  refused: { en: 'No safe way', 'zh-cn': '没有安全的执行方式' },
  summary: { en: '{verdict}. The new file {phrases}.', 'zh-cn': '{verdict}。此变更：{phrases}。' },
  times: {
    en: 'Queries do not slow the moves and restarts that are played. The ranges, and the minutes for running commands, are estimates.',
    'zh-cn': '模拟时不考虑业务负载对数据迁移与重启速度的影响。时间范围及执行命令所需的分钟数为估计值。',
  },
} satisfies Record<string, Template>;

/** A step that takes longer counts as one that never ends. */
const horizonMs = 2 * 365 * 86_400_000;

export interface ChangeRequest {
  readonly language: Language;
  /** Undefined for a place that is not in the wanted files. */
  readonly lineOf: (place: Place) => ChangedLine | undefined;
  /** Adds what is wrong with the wanted files by themselves. */
  readonly check: Phase;
}

/** In steps of some milliseconds, most of which tell the share that is done. */
export function* planning(sides: Sides, request: ChangeRequest): Generator<unknown, Resolved<ChangeResult>> {
  const { language } = request;
  const book = new Runbook(sides, differenceOf(sides.today.cluster, sides.wanted.cluster), language);
  for (const phase of [...phases, ...impossible, request.check]) phase(book);
  if (book.refusals.length === 0) yield* judgingSurvival(book);
  const { script } = book;
  const played =
    book.refusals.length === 0 && script.steps.length > 0
      ? yield* playingOut(script, horizonMs, language)
      : undefined;
  if (played?.ok === false) return played;
  if (played !== undefined) judgePlay(book, played.value);
  return { ok: true, value: resultOf(book, played?.value, request) };
}

function resultOf(
  book: Runbook,
  ending: Ending | undefined,
  { language, lineOf }: ChangeRequest,
): ChangeResult {
  const { before, after } = book.difference;
  const ok = book.refusals.length === 0;
  const linesOf = (places: readonly (Place | undefined)[] = []) => {
    const lines = places.flatMap((place) => (place && lineOf(place)) ?? []);
    return [...new Map(lines.map((one) => [`${one.line} ${one.path}`, one])).values()];
  };
  const steps = (ok ? book.steps : []).map((draft, at) => ({
    n: at + 1,
    ...stepResult(draft, ending, language),
    lines: linesOf(draft.at),
  }));
  const minutes = add(steps.map((step) => step.minutes));
  const verdict = message(ok ? (steps.length === 1 ? said.one : said.several) : said.refused, {
    count: steps.length,
    time: printMinutes(minutes.mid, language),
  });
  const phrases = phrasesOf(book.difference, language)
    .map(({ text }) => text)
    .join(language === 'en' ? ', ' : '，');
  const summary =
    ok && steps.length === 0
      ? message(said.nothing)
      : phrases === ''
        ? verdict
        : message(said.summary, { verdict, phrases });
  return {
    schema: 'regionwise/change/1',
    outcome: changeOutcome(book, verdict),
    cluster: after.name,
    from: before.path,
    to: after.path,
    ok,
    summary: render(summary, language),
    minutes: ok ? minutes : null,
    steps,
    refused: book.refusals.map(({ subject, reason, instead, at }) => ({
      reason: render(reason, language),
      subject,
      instead: render(instead, language),
      lines: linesOf([at]),
    })),
    risks: ok ? [...new Set(book.risks.map((risk) => render(risk, language)))] : [],
    assumptions: ending === undefined ? [] : [...assumptionsOf(ending), said.times[language]],
  };
}
