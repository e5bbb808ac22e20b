/** Builds the table cells for a failure's effect on service and repair. Their marks come from the failure's breaches. */

import { formatIn, type Language, message, tr } from '../../base/messages/message';
import { punctuation } from '../../base/messages/punctuation';
import { printShare } from '../../base/units/print';
import { overloadOf } from '../../model/results/overload';
import { resourceNames } from '../../model/results/resource';
import type { FailureResult } from '../../model/results/results';
import { stoppedPart } from '../../model/results/service';
import { recoveryOf, serviceBreach } from '../../model/results/state';
import { scopeName } from '../../model/sizing/components';
import type { Value } from '../summary';
import { type Block, blockedRepair } from './blocked-repair';
import { marked } from './parts';

const messages = {
  up: tr('stays up'),
  unknown: tr('unknown'),
  likelyUp: tr('probably stays up'),
  likelyDown: tr('probably down'),
  dependsOn: tr('stays up if {role} does'),
  perhapsDown: tr('up to {share} of data may be down'),
  overloaded: tr('{scope} overloaded'),
  load: tr('{resource} at {share}'),
  down: tr('{share} of data down'),
  lost: tr('{share} of data lost'),
  downUnder: tr('{share} of data under {names} down'),
  lostUnder: tr('{share} of data under {names} lost'),
  unwritable: tr('writes fail: a disk is full'),
  notNeeded: tr('not needed'),
  automatic: tr('automatic'),
  likelyRepair: tr('probably automatic'),
  fills: tr('fills a disk'),
  together: tr('copies may share a machine'),
  tiflashUnknown: tr('unknown for TiFlash'),
};

const outages = {
  pd: tr('outage: PD loses its majority'),
  tidb: tr('outage: no TiDB is left'),
  tiproxy: tr('outage: no TiProxy is left'),
};

const roles: Readonly<Record<string, string>> = { pd: 'PD', tidb: 'TiDB', tiproxy: 'TiProxy' };

/** Returns a cell such as `✓ stays up` or `✕ 11 % of data down`. `under` names the data's own policies or rules, if any. */
export function serviceCell(
  failure: FailureResult,
  language: Language,
  under: readonly string[] = [],
): Value {
  const format = formatIn(language);
  const { lost, unavailable, range, service } = failure;
  const breach = serviceBreach(failure);
  if (breach === undefined) return marked('ok', format(messages.up));
  const { what, status, cause, reason } = breach;
  const share = (value: number) => ({ share: printShare(value), names: under.join(', ') });
  if (status === 'warning') return marked(status, reason);
  if (status === 'unknown') {
    const [likely] = failure.likely ?? [];
    if (failure.likely !== undefined)
      return marked(
        status,
        format(likely?.status === 'failed' ? messages.likelyDown : messages.likelyUp),
        likely?.reason,
      );
    const role = roles[what];
    if (role !== undefined) return marked(status, format(messages.dependsOn, { role }));
    return marked(status, range.high > 0 ? format(messages.perhapsDown, share(range.high)) : reason);
  }
  const [gone, down] =
    under.length === 0 ? [messages.lost, messages.down] : [messages.lostUnder, messages.downUnder];
  const [stopped, overload] = [stoppedPart(service), overloadOf(failure)];
  if (cause === 'data-lost' && lost > 0) return marked(status, format(gone, share(lost)));
  if (stopped !== undefined) return marked(status, format(outages[stopped]));
  if (cause === 'offline' && unavailable > 0) return marked(status, format(down, share(unavailable)));
  if (cause === 'unwritable') return marked(status, format(messages.unwritable));
  if (cause !== 'overload' || overload === undefined) return marked(status, reason);
  const load = { ...share(overload.at), resource: message(resourceNames[overload.resource]) };
  return marked(
    status,
    format(messages.overloaded, { scope: scopeName(overload.scope) }),
    format(messages.load, load),
  );
}

/** Returns why copies of TiKV and TiFlash stay or may stay missing. With `isPlain`, TiKV's reason is omitted. */
export function repairNote(
  { healing }: FailureResult,
  isPlain: boolean,
  language: Language,
): string | undefined {
  const { reason, tiflash } = healing;
  const ofTikv = isPlain ? '' : reason;
  const ofTiflash = tiflash === undefined || tiflash.outcome === 'full' ? '' : tiflash.reason;
  return (
    [ofTikv, ofTikv.includes(ofTiflash) ? '' : ofTiflash]
      .filter((text) => text !== '')
      .join(punctuation(language).sentence) || undefined
  );
}

/** Returns a cell such as `✓ automatic` or `– waits for the zone`. It names TiFlash if only its replicas stay missing. */
export function repairCell(failure: FailureResult, language: Language): Value {
  const format = formatIn(language);
  const { domains, service, healing, heals, breaches } = failure;
  const blocked = (block: Block, isOfTiflash?: boolean) =>
    blockedRepair(block, domains, language, isOfTiflash);
  const plain = (text: string) => ({ text: `– ${text}` });
  if (service.pd === 'lost' || healing.outcome === 'no-quorum') {
    const status = serviceBreach(failure)?.status;
    return status === 'failed' ? marked(status, blocked('impossible')) : plain(format(messages.unknown));
  }
  const { status, cause } = breaches.find(({ what }) => what === 'repair') ?? {};
  if (status !== undefined)
    return marked(
      status,
      cause === 'no-room' || cause === 'repair-off' ? blocked(cause) : format(messages.fills),
    );
  const recovery = recoveryOf(failure);
  const tiflash = healing.tiflash?.outcome;
  if (recovery === 'missing') return plain(blocked(healing.lacking === undefined ? 'waits' : 'no-room'));
  if (recovery === 'unknown' && healing.outcome === 'full' && failure.likely?.length === 0)
    return plain(format(messages.likelyRepair));
  if (recovery === 'together' || recovery === 'unknown') return plain(format(messages[recovery]));
  if (tiflash === 'blocked') return plain(blocked('waits', true));
  if (!heals) return plain(format(tiflash === 'unknown' ? messages.tiflashUnknown : messages.unknown));
  const isNeeded = recovery === 'back' || tiflash !== undefined;
  return isNeeded ? marked('ok', format(messages.automatic)) : plain(format(messages.notNeeded));
}
