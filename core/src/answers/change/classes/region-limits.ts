/**
 * Judges a change of the limits at which TiKV splits a Region. A running TiKV keeps the limits that it derived at its
 * start, and checks each statement against them. Source: tikv/tikv coprocessor/config.rs, and `update_impl` in config/mod.rs.
 */

import { keepsRegionSizeSince } from '../../../base/facts/region-size';
import { atLeast } from '../../../base/facts/versions';
import { tr } from '../../../base/messages/message';
import { amountIn, instanceSettings } from '../../../input/config/instance-settings';
import { regionLimitOf, regionLimitPairs, regionLimitValue } from '../../../input/config/region-size';
import { type SettingChange, valueInForce } from '../../../model/difference/settings';
import type { RefusalKind, Runbook } from '../runbook';

const aboveMaximum: RefusalKind = {
  reason: tr(
    'TiKV refuses a {subject} of {wanted}, because that is above its {max}, which stays at {running}.',
  ),
  instead: tr('Set all four limits together: {settings}.'),
};

/** Returns the settings in an order that TiKV accepts: a maximum rises before its split value, and falls after it. */
export function inAcceptedOrder(settings: readonly SettingChange[], version: string): SettingChange[] {
  const rankOf = (change: SettingChange) => {
    if (!regionLimitPairs.some(({ max }) => max === change.key)) return 0;
    const amountOn = (side: 'before' | 'after') => amountIn(valueInForce(version, change, side)) ?? 0;
    return Math.sign(amountOn('before') - amountOn('after'));
  };
  return settings.toSorted((a, b) => rankOf(a) - rankOf(b));
}

/** Refuses a split value above a maximum that the change leaves as it is. Only older versions derive it anew if they restart. */
export function refuseSplitAboveMaximum(
  runbook: Runbook,
  settings: readonly SettingChange[],
  restarts: boolean,
): void {
  const { before, after } = runbook.difference;
  if (restarts && !atLeast(after.version.value, keepsRegionSizeSince)) return;
  const refused = regionLimitPairs.flatMap(({ split, max }) =>
    settings
      .filter(({ role, key }) => role === 'tikv' && key === split)
      .flatMap(({ instances, at }) =>
        instances.flatMap((store) => {
          const old = before.instances.find(({ id }) => id === store.id);
          if (settings.some(({ key, instances }) => key === max && instances.includes(store))) return [];
          const wanted = instanceSettings(after, 'tikv')(store);
          const running = regionLimitOf(instanceSettings(before, 'tikv')(old), max);
          // A stated maximum that is too low is an error of the file, which `check` reports.
          const isRefused = wanted.stated(max) === undefined && regionLimitOf(wanted, split) > running;
          return isRefused ? { split, max, running, wanted, at } : [];
        }),
      ),
  );
  if (refused[0] === undefined) return;
  const { split, max, running, wanted, at } = refused[0];
  const wantedValue = (key: string) => `${regionLimitValue(key, regionLimitOf(wanted, key))}`;
  const all = regionLimitPairs.flatMap((pair) => [pair.max, pair.split]);
  const args = {
    max,
    running: `${regionLimitValue(max, running)}`,
    wanted: wantedValue(split),
    settings: all.map((key) => `${key}: ${wantedValue(key)}`).join(', '),
  };
  runbook.refuse(aboveMaximum, split, args, at);
}
