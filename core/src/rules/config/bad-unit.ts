import { tr } from '../../base/messages/message';
import { printBytes } from '../../base/units/print';
import type { ConfigMap } from '../../input/config/maps';
import type { Setting } from '../../input/config/setting';
import { faultOf, isRust, sizeBytes } from '../../input/config/value';
import type { Rule, Violation } from '../rule';
import { eachValue, programName } from './setting-checks';
import { changeFixes, unitFixes } from './value-fixes';

/** Reports a size or a duration with an unreadable unit, and a TiKV size that probably lacks its unit. */
export const badUnit: Rule = {
  code: 'config/bad-unit',
  severity: 'error',
  onFragments: true,
  title: tr('A size or a duration that the component cannot read'),
  check: eachValue((setting, config) => {
    const { entry, key } = setting;
    if (entry.value?.kind !== 'scalar') return undefined;
    if (faultOf(entry, key, config) !== 'unit')
      return sizeWithoutUnit(setting, config) ?? tinyCapacity(setting, config);
    return {
      at: entry.value,
      template:
        key.type === 'size'
          ? tr('{program} cannot read {value} as a size for {key}: write it like 64MiB, with capitals.')
          : tr(
              '{program} cannot read {value} as a duration for {key}: write a number with one of the units {units}.',
            ),
      args: {
        program: programName(config.component),
        key: entry.key,
        value: entry.value.text,
        units: isRust(config) ? 'd, h, m, s, ms' : 'h, m, s, ms',
      },
      fixes: unitFixes(setting, config),
    };
  }),
};

/** The size of one Region from v8.4.0. Source: TiKV, coprocessor.region-split-size. */
const leastCapacityBytes = 256 * 2 ** 20;

/** Warns about a store that is too small for any data, however its size is written. A size of 0 means the whole disk. */
function tinyCapacity({ entry }: Setting, config: ConfigMap): Violation | undefined {
  const { key, value } = entry;
  if (config.component !== 'tikv' || key !== 'raftstore.capacity' || value?.kind !== 'scalar')
    return undefined;
  const bytes = sizeBytes(value.text, config);
  if (!bytes || bytes >= leastCapacityBytes) return undefined;
  return {
    at: value,
    severity: 'warning',
    template: tr(
      'With this {key}, the store has only {size} and is full at once. Write a size such as 500GiB, or 0 for the whole disk.',
    ),
    args: { key, size: printBytes(bytes) },
  };
}

/** The size keys for which a small number without a unit is almost certainly a mistake. */
const keysWithLargeSizes = /(?:capacity|reserve-space|write-buffer-size|raft-entry-max-size|bytes-per-sec)$/;

/** Warns about a small number without a unit. TiKV reads it as bytes, which the user hardly meant. */
function sizeWithoutUnit({ entry, key }: Setting, config: ConfigMap): Violation | undefined {
  const { value } = entry;
  if (config.component !== 'tikv' || key.type !== 'size' || value?.kind !== 'scalar') return undefined;
  // Up to four digits count as small, or up to six for the block cache.
  const smallNumber = entry.key.endsWith('block-cache.capacity') ? /^[1-9]\d{0,5}$/ : /^[1-9]\d{0,3}$/;
  if (!smallNumber.test(value.text) || !keysWithLargeSizes.test(entry.key)) return undefined;
  const units = /capacity$|space$/.test(entry.key) ? ['GiB', 'MiB'] : ['MiB'];
  return {
    at: value,
    severity: 'warning',
    template: tr('TiKV reads {key} as {value} bytes. Write a unit, such as {value}{unit}.'),
    args: { key: entry.key, value: value.text, unit: units[0] ?? '' },
    fixes: units.flatMap((unit) => changeFixes({ key: entry.key, value: value.text + unit }, entry, config)),
  };
}
