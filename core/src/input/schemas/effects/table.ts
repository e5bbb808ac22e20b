/** Looks up what a setting, a field or a system variable bears on, and whether a model counts it. */

import { cached } from '../../../base/collections/maps';
import { tr } from '../../../base/messages/message';
import { findChangeClass } from '../changes/change-class';
import type { HazardOwner } from '../changes/hazards';
import { systemVariable } from '../variables/catalogue';
import { type EffectRows, inert, never, type SettingEffect, uncounted } from './effect';
import { operatorRows, tiupRows } from './fields';
import { pdRows } from './pd';
import { storageEngineKey, storageEngineRows } from './storage-engines';
import { tidbRows, tiproxyRows } from './tidb';
import { learnerRows, ticdcRows, tiflashRows } from './tiflash';
import { tikvRows } from './tikv';
import { variableRows } from './variables';

/** What has keys: a component, TiUP's topology, the objects of TiDB Operator, or TiDB's system variables. */
export type KeyOwner = HazardOwner | 'variable';

/** The tables are functions, so that none is built at start-up. */
export const effectRows: Readonly<Record<KeyOwner | 'storage-engines', () => EffectRows>> = {
  pd: pdRows,
  tidb: tidbRows,
  tikv: tikvRows,
  'storage-engines': storageEngineRows,
  tiflash: tiflashRows,
  'tiflash-learner': learnerRows,
  tiproxy: tiproxyRows,
  ticdc: ticdcRows,
  tiup: tiupRows,
  operator: operatorRows,
  variable: variableRows,
};

const builtRows = new Map<() => EffectRows, EffectRows>();

const unratedSentence = tr('Regionwise does not know what this value changes.');
const proxySentence = tr('It tunes how TiFlash receives its replicas, as it does for TiKV.');

/** Returns the row of a key, or undefined if the key is unrated. */
export function ratedEffect(owner: KeyOwner, key: string): SettingEffect | undefined {
  const rows = effectRows[owner === 'tikv' && storageEngineKey.test(key) ? 'storage-engines' : owner];
  // TiDB ignores some of MySQL's variables.
  if (owner === 'variable' && systemVariable(key)?.isNoop) return inert;
  const effect = findChangeClass(cached(builtRows, rows, rows), key);
  if (effect !== undefined || owner !== 'tiflash-learner') return effect;
  // TiFlash's proxy has TiKV's keys, but the models read them only from TiKV.
  const ofTikv = ratedEffect('tikv', key);
  const aspects = [...new Set([...(ofTikv?.counted ?? []), ...(ofTikv?.uncounted?.aspects ?? [])])];
  return aspects.length === 0
    ? ofTikv
    : uncounted(aspects, ofTikv?.uncounted?.isWorse ?? never, ofTikv?.uncounted?.sentence ?? proxySentence);
}

/** Returns what a key bears on. An unrated key may bear on anything, so only a row can keep an answer silent about it. */
export function effectOf(owner: KeyOwner, key: string): SettingEffect {
  return (
    ratedEffect(owner, key) ??
    uncounted(['safety', 'availability', 'disk', 'memory', 'cpu', 'latency'], never, unratedSentence)
  );
}
