/** What a failure does to the service, and what becomes of the missing copies, in a few words each. */

import { formatIn, type Language, message, type Template } from '../../base/messages/message';
import { punctuation } from '../../base/messages/punctuation';
import { overloadOf } from '../../model/results/overload';
import { percent } from '../../model/results/percent';
import { resourceNames } from '../../model/results/resource';
import type { FailureResult } from '../../model/results/results';
import { recoveryOf, stopsService } from '../../model/results/state';
import { scopeName } from '../../model/sizing/components';
import type { Value } from '../summary';
import { blockedRepair } from './blocked-repair';
import { marked } from './parts';

const messages = {
  up: { en: 'stays up', 'zh-cn': '正常' },
  unknown: { en: 'unknown', 'zh-cn': '未知' },
  dependsOn: { en: 'stays up if {role} does', 'zh-cn': '取决于 {role}' },
  perhapsDown: { en: 'up to {share} of data may be down', 'zh-cn': '至多 {share} 的数据可能不可用' },
  overloaded: { en: '{scope} overloaded', 'zh-cn': '{scope} 过载' },
  load: { en: '{resource} at {share}', 'zh-cn': '{resource} {share}' },
  down: { en: '{share} of data down', 'zh-cn': '{share} 的数据不可用' },
  lost: { en: '{share} of data lost', 'zh-cn': '{share} 的数据丢失' },
  downUnder: { en: '{share} of data under {names} down', 'zh-cn': '{names} 下 {share} 的数据不可用' },
  lostUnder: { en: '{share} of data under {names} lost', 'zh-cn': '{names} 下 {share} 的数据丢失' },
  noPd: { en: 'outage: PD loses its majority', 'zh-cn': '中断：PD 失去多数派' },
  noTidb: { en: 'outage: no TiDB is left', 'zh-cn': '中断：没有可用的 TiDB' },
  notNeeded: { en: 'not needed', 'zh-cn': '无需修复' },
  automatic: { en: 'automatic', 'zh-cn': '自动' },
  together: { en: 'copies may share a machine', 'zh-cn': '副本可能同机' },
  tiflashUnknown: { en: 'unknown for TiFlash', 'zh-cn': 'TiFlash 副本未知' },
} satisfies Record<string, Template>;

/** `✓ stays up`, `✕ 11 % of data down`. `under`: the policies or rules of the data, where it is not the cluster's own. */
export function serviceCell(
  failure: FailureResult,
  language: Language,
  under: readonly string[] = [],
): Value {
  const format = formatIn(language);
  const { lost, unavailable, range, service } = failure;
  const share = (value: number) => ({ share: percent(value, language), names: under.join(', ') });
  const [gone, down] =
    under.length === 0 ? [messages.lost, messages.down] : [messages.lostUnder, messages.downUnder];
  if (lost > 0) return marked('failed', format(gone, share(lost)));
  if (stopsService(service))
    return marked('failed', format(service.pd === 'lost' ? messages.noPd : messages.noTidb));
  if (unavailable > 0) return marked('failed', format(down, share(unavailable)));
  const overload = overloadOf(failure);
  if (overload !== undefined) {
    const load = { ...share(overload.at), resource: message(resourceNames[overload.resource]) };
    const text = format(messages.overloaded, { scope: scopeName(overload.scope) });
    return marked('failed', text, format(messages.load, load));
  }
  if (range.high > 0) return marked('unknown', format(messages.perhapsDown, share(range.high)));
  if (service.pd === 'unknown' || service.tidb === 0)
    return marked('unknown', format(messages.dependsOn, { role: service.pd === 'unknown' ? 'PD' : 'TiDB' }));
  return service.ok ? marked('ok', format(messages.up)) : marked('unknown', format(messages.unknown));
}

/** Why copies stay missing, or may: of TiKV unless `isPlain`, and of TiFlash. */
export function repairNote(
  { healing }: FailureResult,
  isPlain: boolean,
  language: Language,
): string | undefined {
  const { reason, tiflash } = healing;
  const reasons = new Set([
    isPlain ? '' : reason,
    tiflash === undefined || tiflash.outcome === 'full' ? '' : tiflash.reason,
  ]);
  return [...reasons].filter((text) => text !== '').join(punctuation[language].sentence) || undefined;
}

/** `✓ automatic`, `▲ blocked`. It names TiFlash where only its replicas stay missing. */
export function repairCell(failure: FailureResult, language: Language): Value {
  const format = formatIn(language);
  const blocked = (isOfTiflash?: boolean) => {
    const { status, text } = blockedRepair(language, isOfTiflash);
    return marked(status, text);
  };
  if (failure.service.pd === 'lost') return blocked();
  const recovery = recoveryOf(failure);
  const tiflash = failure.healing.tiflash?.outcome;
  if (tiflash !== undefined && (recovery === 'not-needed' || recovery === 'back')) {
    if (tiflash === 'blocked') return blocked(true);
    if (tiflash === 'unknown') return marked('unknown', format(messages.tiflashUnknown));
    return failure.heals
      ? marked('ok', format(messages.automatic))
      : marked('unknown', format(messages.unknown));
  }
  switch (recovery) {
    case 'not-needed':
      return { text: `– ${format(messages.notNeeded)}` };
    case 'back':
      return marked('ok', format(messages.automatic));
    case 'together':
      return marked('warning', format(messages.together));
    case 'unknown':
      return marked('unknown', format(messages.unknown));
    case 'missing':
      return blocked();
  }
}
