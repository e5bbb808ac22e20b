/**
 * Builds the table cells that show what a failure does to the service and how it is repaired. If the failure breaks a
 * condition, the cell shows the mark of that breach.
 */

import { formatIn, type Language, message, tr } from '../../base/messages/message';
import { punctuation } from '../../base/messages/punctuation';
import { printShare } from '../../base/units/print';
import { hasUnreadFile } from '../../model/results/outcome';
import { loadName, overloadOf } from '../../model/results/overload';
import { resourceNames } from '../../model/results/resource';
import type { FailureEffect, FailureResult, Warned } from '../../model/results/results';
import { stoppedPart } from '../../model/results/service';
import { probablyRepairs, recoveryOf, serviceBreach, stopsMoreThanIsLost } from '../../model/results/state';
import type { Value } from '../summary';
import { blockedRepair, type RepairBlock } from './blocked-repair';
import { markedValue } from './parts';

const messages = {
  up: tr('stays up'),
  upSoFar: tr('stays up, as far as is known'),
  unknown: tr('unknown'),
  likelyUp: tr('probably stays up'),
  likelyDown: tr('probably down'),
  dependsOn: tr('depends on where {role} runs'),
  perhapsDown: tr('up to {share} of data may be down'),
  overloaded: tr('{scope} overloaded'),
  load: tr('{resource} at {share}'),
  down: tr('{share} of data down'),
  lost: tr('{share} of data lost'),
  partlyLost: tr('{down}, {share} lost'),
  downUnder: tr('{share} of data under {names} down'),
  lostUnder: tr('{share} of data under {names} lost'),
  unwritable: tr('writes fail: a disk is full'),
  narrowWaits: tr('waits until it is back'),
  notNeeded: tr('not needed'),
  automatic: tr('automatic'),
  likelyRepair: tr('probably automatic'),
  unlikelyRepair: tr('probably impossible'),
  fills: tr('fills a disk'),
  together: tr('may put two replicas on a machine'),
  tiflashUnknown: tr('unknown for TiFlash'),
};

const outageTexts = {
  pd: tr('outage: PD loses its majority'),
  tidb: tr('outage: no TiDB is left'),
  tiproxy: tr('outage: no TiProxy is left'),
};

const roleNames: Readonly<Record<string, string>> = { pd: 'PD', tidb: 'TiDB', tiproxy: 'TiProxy' };

/**
 * Returns a cell such as `✓ stays up` or `✕ 11 % of data down`. If the failure concerns data with its own placement
 * policies or rules, `policyNames` names them.
 */
export function serviceCell(
  failure: FailureEffect,
  language: Language,
  policyNames: readonly string[] = [],
): Value {
  const format = formatIn(language);
  const { lost, unavailable, range: unavailableRange, service } = failure;
  const breach = serviceBreach(failure);
  if (breach === undefined) return markedValue('ok', format(messages.up));
  const { what, status, cause, reason } = breach;
  const shareArguments = (value: number) => ({ share: printShare(value), names: policyNames.join(', ') });
  if (status === 'warning') return markedValue(status, reason);
  if (status === 'unknown') {
    // `failure.likely` is set if the zones can be guessed from subnets. It holds the worst breach under that guess.
    const [likelyBreach] = failure.likely ?? [];
    if (failure.likely !== undefined)
      return markedValue(
        status,
        format(likelyBreach?.status === 'failed' ? messages.likelyDown : messages.likelyUp),
        likelyBreach?.reason,
      );
    const role = roleNames[what];
    if (role !== undefined) return markedValue(status, format(messages.dependsOn, { role }));
    return markedValue(
      status,
      unavailableRange.high > 0
        ? format(messages.perhapsDown, shareArguments(unavailableRange.high))
        : reason,
    );
  }
  const [lostTemplate, downTemplate] =
    policyNames.length === 0 ? [messages.lost, messages.down] : [messages.lostUnder, messages.downUnder];
  const [stoppedRole, overload] = [stoppedPart(service), overloadOf(failure)];
  if (cause === 'data-lost' && stopsMoreThanIsLost(unavailable, lost)) {
    const down = message(downTemplate, shareArguments(unavailable));
    return markedValue(status, format(messages.partlyLost, { down, share: printShare(lost) }));
  }
  if (cause === 'data-lost' && lost > 0)
    return markedValue(status, format(lostTemplate, shareArguments(lost)));
  if (stoppedRole !== undefined) return markedValue(status, format(outageTexts[stoppedRole]));
  if (cause === 'offline' && unavailable > 0)
    return markedValue(status, format(downTemplate, shareArguments(unavailable)));
  if (cause === 'unwritable') return markedValue(status, format(messages.unwritable));
  if (cause !== 'overload' || overload === undefined) return markedValue(status, reason);
  const loadArguments = {
    ...shareArguments(overload.at),
    resource: message(resourceNames[overload.resource]),
  };
  return markedValue(
    status,
    format(messages.overloaded, { scope: loadName(overload) }),
    format(messages.load, loadArguments),
  );
}

/**
 * Explains why missing copies are not rebuilt, or may not be. `healing` describes TiKV's repair, and `healing.tiflash`
 * TiFlash's. TiKV's reason is omitted if its repair is routine (automatic or not needed).
 */
export function repairNote(
  { healing }: FailureResult,
  isTikvRepairRoutine: boolean,
  language: Language,
): string | undefined {
  const { reason, tiflash } = healing;
  const tikvReason = isTikvRepairRoutine ? '' : reason;
  const tiflashReason = tiflash === undefined || tiflash.outcome === 'full' ? '' : tiflash.reason;
  return (
    [tikvReason, tikvReason.includes(tiflashReason) ? '' : tiflashReason]
      .filter((text) => text !== '')
      .join(punctuation(language).sentence) || undefined
  );
}

/**
 * Returns a cell such as `✓ automatic` or `– waits for the zone`. The text mentions TiFlash if TiFlash's replicas are
 * the only ones that stay missing.
 */
export function repairCell(failure: FailureResult, language: Language, isOfPods = false): Value {
  const format = formatIn(language);
  const { domains, service, healing, heals: restoresEveryCopy, breaches } = failure;
  const blockedText = (obstacle: RepairBlock, isOfTiflash?: boolean) =>
    blockedRepair(
      obstacle,
      isOfPods ? domains.map((path) => path.replace(/^machine=/, 'Pod=')) : domains,
      language,
      isOfTiflash,
    );
  const unmarked = (text: string) => ({ text: `– ${text}` });
  if (service.pd === 'lost' || healing.outcome === 'no-quorum') {
    const status = serviceBreach(failure)?.status;
    return status === 'failed'
      ? markedValue(status, blockedText('impossible'))
      : unmarked(format(messages.unknown));
  }
  const { status, cause } = breaches.find(({ what }) => what === 'repair') ?? {};
  if (status === 'unknown') return markedValue(status, format(messages.unknown));
  if (status !== undefined)
    return markedValue(
      status,
      cause === 'no-room' || cause === 'repair-off' ? blockedText(cause) : format(messages.fills),
    );
  // TiKV's copies come `back`, stay `missing`, or are rebuilt but may end up `together` on one machine.
  const recovery = recoveryOf(failure);
  const tiflashOutcome = healing.tiflash?.outcome;
  // `lacking` is set only if full disks block the repair.
  if (recovery === 'missing' && healing.lacking === undefined && domains.length === 1) {
    const narrow = { ...unmarked(format(messages.narrowWaits)), sentence: '' };
    return { ...unmarked(blockedText('waits')), narrow };
  }
  if (recovery === 'missing')
    return unmarked(blockedText(healing.lacking === undefined ? 'waits' : 'no-room'));
  if (probablyRepairs(failure)) return unmarked(format(messages.likelyRepair));
  if (recovery === 'unknown' && failure.likely?.[0]?.what === 'pd')
    return unmarked(format(messages.unlikelyRepair));
  if (recovery === 'together' || recovery === 'unknown') return unmarked(format(messages[recovery]));
  if (tiflashOutcome === 'blocked') return unmarked(blockedText('waits', true));
  if (!restoresEveryCopy)
    return unmarked(format(tiflashOutcome === 'unknown' ? messages.tiflashUnknown : messages.unknown));
  const isRepairNeeded = recovery === 'back' || tiflashOutcome !== undefined;
  return isRepairNeeded
    ? markedValue('ok', format(messages.automatic))
    : unmarked(format(messages.notNeeded));
}

/** Takes the ✓ from a cell of `serviceCell` if the files leave something open, which may turn any row round. */
export function withFileDoubt(cell: Value, answer: Warned, language: Language): Value {
  return cell.status === 'ok' && hasUnreadFile(answer)
    ? markedValue('unknown', formatIn(language)(messages.upSoFar))
    : cell;
}
