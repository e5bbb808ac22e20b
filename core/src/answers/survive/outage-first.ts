/** An outage that is there already comes first in every answer, with its recovery. */

import {
  type Language,
  localized,
  type Message,
  message,
  render,
  type Template,
} from '../../base/messages/message';
import { joinSentences } from '../../base/messages/punctuation';
import type { Description } from '../../model/description/describe';
import { headlineOf, nowCondition } from '../../model/results/outcome';
import { percent } from '../../model/results/percent';
import type { Warned } from '../../model/results/results';
import { trouble, withCheck } from '../../model/results/verdict';
import { stepsFrom } from '../diagnosis/advice/reached';
import { listed } from './messages';
import { type OutageNow, outageNow } from './outage-now';

const headlines = {
  pd: {
    en: 'All data is offline now: PD has no majority',
    'zh-cn': '当前全部数据不可用：PD 失去多数派',
    short: { en: 'Offline now: PD has no majority', 'zh-cn': '当前不可用：PD 失去多数派' },
  },
  exact: {
    en: '{share} of the data is offline now: its Regions have no quorum',
    'zh-cn': '当前 {share} 的数据不可用：Region 失去多数派',
    short: { en: '{share} of the data offline now', 'zh-cn': '当前 {share} 的数据不可用' },
  },
  about: {
    en: 'About {share} of the data is offline now: its Regions have no quorum',
    'zh-cn': '当前约 {share} 的数据不可用：Region 失去多数派',
    short: { en: 'About {share} offline now', 'zh-cn': '当前约 {share} 的数据不可用' },
  },
  possible: {
    en: 'About {share} of the data may be offline now, without a quorum',
    'zh-cn': '当前约 {share} 的数据可能因失去多数派而不可用',
    short: { en: '{share} may be offline now', 'zh-cn': '当前 {share} 的数据可能不可用' },
  },
} satisfies Record<string, Template>;

const causes = {
  pd: {
    en: 'Without {members}, PD has no majority. It gives out no timestamps and makes no operators.',
    'zh-cn': '失去 {members} 后，PD 没有多数派，无法分配时间戳，也不会产生 operator。',
  },
  exact: {
    en: 'Without {stores}, {share} of the Regions have no quorum. PD cannot repair them.',
    'zh-cn': '失去 {stores} 后，{share} 的 Region 没有多数派，PD 无法修复。',
  },
  about: {
    en: 'Without {stores}, about {share} of the Regions have no quorum. PD cannot repair them. A dump of all Regions gives the exact share.',
    'zh-cn':
      '失去 {stores} 后，约 {share} 的 Region 没有多数派，PD 无法修复。准确比例需要全部 Region 的转储。',
  },
  possible: {
    en: 'Without {stores}, about {share} of the Regions have no quorum, unless labels or rules that were not seen keep their copies elsewhere. Dumps of the stores and Regions show it.',
    'zh-cn':
      '失去 {stores} 后，约 {share} 的 Region 没有多数派，除非未知的标签或规则已将副本分散到别处。可用 store 和 Region 的转储确认。',
  },
} satisfies Record<string, Template>;

/** The outage for people, in no language yet. */
export interface OutageWords {
  readonly isCertain: boolean;
  readonly headline: Message;
  /** Whole sentences that name the nodes. */
  readonly cause: Message;
}

/** A lost PD makes the headline, because it stops all requests and must return first. */
export function outageWords({ unavailable, basis, stores, removed, members }: OutageNow): OutageWords {
  const kind = basis === 'possible' ? basis : basis === 'counted' || unavailable === 1 ? 'exact' : 'about';
  const storeNames = [...stores.map(({ id }) => id), ...removed.map((id) => `store ${id}`)];
  const args = {
    share: localized((language) => percent(unavailable, language)),
    stores: localized((language) => listed(storeNames, language)),
    members: localized((language) =>
      listed(
        members.map(({ name }) => name),
        language,
      ),
    ),
  };
  const sentences = [
    ...(members.length > 0 ? [message(causes.pd, args)] : []),
    ...(unavailable > 0 ? [message(causes[kind], args)] : []),
  ];
  return {
    isCertain: members.length > 0 || kind !== 'possible',
    headline: message(headlines[members.length > 0 ? 'pd' : kind], args),
    cause: localized((language) => joinSentences(sentences, language)),
  };
}

/** The answer with the outage as its headline, as a condition, and in `now`. Unchanged where nothing is offline. */
export function withOutageFirst<Result extends Warned>(
  result: Result,
  cluster: Description,
  language: Language,
): Result {
  const outage = outageNow(cluster);
  if (outage === undefined) return result;
  const { unavailable, lost, basis, stores, removed, members } = outage;
  const { isCertain, headline, cause } = outageWords(outage);
  const check = { what: nowCondition, trouble: trouble(isCertain ? 'failed' : 'unknown', headline) };
  const outcome = withCheck(result.outcome, check, language);
  const isPdLost = members.length > 0;
  const service = { pd: isPdLost ? 'lost' : 'quorum', tidb: 1 } as const;
  const reached = {
    cluster,
    domains: [],
    service,
    noQuorum: unavailable,
    lost,
    removed,
    missing: 0,
    obstacles: [],
  };
  return {
    ...result,
    outcome: { ...outcome, ...headlineOf(outcome.status, language, headline) },
    now: {
      unavailable,
      basis,
      isPdLost,
      down: [...members, ...stores].map(({ id }) => id),
      sentence: render(cause, language),
      next: stepsFrom(reached, language),
    },
  };
}
