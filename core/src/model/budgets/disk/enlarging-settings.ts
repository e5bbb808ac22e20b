/** Finds the settings that make a part of TiKV's disks larger than the defaults would. */

import { type Message, message, tr } from '../../../base/messages/message';
import type { Unrendered } from '../../../base/messages/rendered';
import { printBytes, printDuration } from '../../../base/units/print';
import { gcLifeVariable, statedGcLifeMs } from '../../../input/config/counted-variables';
import { physicalSheetOf } from '../../description/data';
import type { Description } from '../../description/describe';
import type { EnlargingSetting } from '../../results/size/disk-contents';
import { printFactor, settingNames } from '../../results/size/space-settings';
import { compressionOffKeyOf, engineOf, spaceSettingsOf } from '../../sizing/engine';
import { minReserveShare, placeholderBytesOn, reserveSettingOf } from '../../sizing/reserve';
import { typicalStoreSettings } from '../../sizing/typical-settings';

const messages = {
  space: tr('Because of {settings}, the data takes up to {factor} times the space that it would by default.'),
  off: tr('`{key}` turns TiKV’s compression off.'),
  gc: tr('`tidb_gc_life_time` keeps old versions for {time}.'),
  purge: tr('`{key}` lets the Raft log grow to {size}.'),
  reserve: tr('`{key}` takes {file} for the placeholder file, and keeps {size} free.'),
};

/** A part that a setting has enlarged is named if it can take this share of the disk. */
const notableShare = 0.02;

/** Returns the setting that turns compression off. It is named even if the share of the data that it concerns is unknown. */
export function compressionOffOf({ demand }: Description): Unrendered<EnlargingSetting> | undefined {
  const key = compressionOffKeyOf(demand.subject);
  return key === undefined ? undefined : { part: 'data', key, sentence: message(messages.off, { key }) };
}

/** Returns the settings of most stores that enlarge a part of a disk of `sizeBytes`, which is 0 if unknown. */
export function enlargingSettingsOf(
  described: Description,
  sizeBytes: number,
): Unrendered<EnlargingSetting>[] {
  const { subject } = described.demand;
  const { stated } = typicalStoreSettings(subject.cluster);
  const { purgeBytes } = engineOf(subject);
  const reserveBytes = reserveSettingOf(subject.cluster);
  const figure = (name: string) => physicalSheetOf(described.demand).value(name)?.mid ?? 0;
  const named = (part: EnlargingSetting['part'], key: string | false | undefined, sentence: Message) =>
    key ? [{ part, key, sentence: message(sentence.template, { key, ...sentence.args }) }] : [];
  const ifStated = (key: string) => sizeBytes > 0 && stated(key) !== undefined && key;
  const isGcLong =
    (statedGcLifeMs(subject.cluster) ?? subject.plan?.formulas.some(({ name }) => name === 'gc_life_time')) &&
    figure('mvcc_garbage') > notableShare * figure('data');
  const { keys = [], peakFactor = 1 } = spaceSettingsOf(subject) ?? {};
  return [
    ...named(
      'data',
      keys[0],
      message(messages.space, { settings: settingNames(keys), factor: printFactor(peakFactor) }),
    ),
    ...named(
      'old-versions',
      isGcLong && gcLifeVariable,
      message(messages.gc, { time: printDuration(1000 * figure('gc_life_time')) }),
    ),
    ...named(
      'raft-log',
      purgeBytes > Math.max(notableShare * sizeBytes, 10 * 2 ** 30) &&
        ifStated('raft-engine.purge-threshold'),
      message(messages.purge, { size: printBytes(purgeBytes, 'binary') }),
    ),
    ...named(
      'placeholder',
      reserveBytes > (minReserveShare + notableShare) * sizeBytes && ifStated('storage.reserve-space'),
      message(messages.reserve, {
        file: printBytes(placeholderBytesOn(subject.cluster, sizeBytes), 'binary'),
        size: printBytes(reserveBytes, 'binary'),
      }),
    ),
  ];
}
