/** What a failure does to the service, and what becomes of the missing copies, in a few words each. */

import { formatIn, type Language, message, tr } from '../../base/messages/message';
import { punctuation } from '../../base/messages/punctuation';
import { printShare } from '../../base/units/print';
import { overloadOf } from '../../model/results/overload';
import { resourceNames } from '../../model/results/resource';
import type { FailureResult } from '../../model/results/results';
import { stoppedPart } from '../../model/results/service';
import { recoveryOf } from '../../model/results/state';
import { scopeName } from '../../model/sizing/components';
import type { Value } from '../summary';
import { blockedRepair } from './blocked-repair';
import { marked } from './parts';

const messages = {
  up: tr('stays up'),
  unknown: tr('unknown'),
  dependsOn: tr('stays up if {role} does'),
  perhapsDown: tr('up to {share} of data may be down'),
  overloaded: tr('{scope} overloaded'),
  load: tr('{resource} at {share}'),
  down: tr('{share} of data down'),
  lost: tr('{share} of data lost'),
  downUnder: tr('{share} of data under {names} down'),
  lostUnder: tr('{share} of data under {names} lost'),
  noPd: tr('outage: PD loses its majority'),
  noTiproxy: tr('outage: no TiProxy is left'),
  noTidb: tr('outage: no TiDB is left'),
  notNeeded: tr('not needed'),
  automatic: tr('automatic'),
  together: tr('copies may share a machine'),
  tiflashUnknown: tr('unknown for TiFlash'),
};

/** `✓ stays up`, `✕ 11 % of data down`. `under`: the policies or rules of the data, where it is not the cluster's own. */
export function serviceCell(
  failure: FailureResult,
  language: Language,
  under: readonly string[] = [],
): Value {
  const format = formatIn(language);
  const { lost, unavailable, range, service } = failure;
  const share = (value: number) => ({ share: printShare(value), names: under.join(', ') });
  const [gone, down] =
    under.length === 0 ? [messages.lost, messages.down] : [messages.lostUnder, messages.downUnder];
  if (lost > 0) return marked('failed', format(gone, share(lost)));
  const stopped = stoppedPart(service);
  if (stopped !== undefined) return marked('failed', format(stoppedMessages[stopped]));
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
  return [...reasons].filter((text) => text !== '').join(punctuation(language).sentence) || undefined;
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

const stoppedMessages = { pd: messages.noPd, tidb: messages.noTidb, tiproxy: messages.noTiproxy };
