/** Reads PD's replication settings from its configuration maps, with PD's defaults for missing keys. */

import type { MapNode, Place, YamlNode } from '../../base/text/tree/node';
import { booleanOf } from '../../base/text/tree/scalar';
import { asScalar, resolve } from '../../base/text/tree/walk';
import { parseGoDuration } from '../../base/units/duration';
import type { RefusedSetting, Replication } from '../cluster/cluster';
import { byDefault, fromFile, type Sourced } from '../cluster/source';
import { findPath } from './keys';

/** PD's own defaults (pkg/schedule/config). */
const pdDefaults = {
  maxReplicas: 3,
  maxStoreDownTimeMs: 30 * 60_000,
  lowSpaceRatio: 0.8,
  enablePlacementRules: true,
  strictlyMatchLabel: false,
} as const;

/** Returns the replication settings. `maps` are in order of precedence: the first map that sets a key wins. */
export function readReplication(maps: readonly (MapNode | undefined)[]): Replication {
  const node = (path: string): YamlNode | undefined => {
    for (const map of maps) {
      const value = findPath(map, path)?.value;
      if (value !== undefined) return value;
    }
    return undefined;
  };
  const refused: RefusedSetting[] = [];
  const setting = <T extends string | number | boolean>(
    key: string,
    parse: (text: string) => T | undefined,
    fallback: T,
    counted = String(fallback),
  ): Sourced<T> => {
    const scalar = asScalar(node(key));
    if (scalar === undefined) return byDefault(fallback);
    const value = parse(scalar.text);
    if (value !== undefined) return fromFile(value, scalar);
    if (scalar.text !== '') refused.push({ key, written: scalar.text, counted });
    return byDefault(fallback);
  };
  const levels = readLevels(node('replication.location-labels'));
  const isolation = node('replication.isolation-level');
  return {
    maxReplicas: setting('replication.max-replicas', positiveInteger, pdDefaults.maxReplicas),
    locationLabels: levels.value,
    locationLabelPlaces: levels.places,
    isolationLevel: readIsolation(isolation),
    ...(isolation === undefined ? {} : { isolationLevelNode: isolation }),
    maxStoreDownTimeMs: setting(
      'schedule.max-store-down-time',
      parseGoDuration,
      pdDefaults.maxStoreDownTimeMs,
      '30m',
    ),
    lowSpaceRatio: setting('schedule.low-space-ratio', ratio, pdDefaults.lowSpaceRatio),
    enablePlacementRules: setting(
      'replication.enable-placement-rules',
      booleanOf,
      pdDefaults.enablePlacementRules,
    ),
    strictlyMatchLabel: setting('replication.strictly-match-label', booleanOf, pdDefaults.strictlyMatchLabel),
    refused,
  };
}

function readLevels(value: YamlNode | undefined): {
  value: Sourced<readonly string[]>;
  places: readonly Place[];
} {
  const found = resolve(value);
  if (found?.kind === 'sequence') {
    const scalars = found.items.map(asScalar).filter((item) => item !== undefined);
    return {
      value: fromFile(
        scalars.map((scalar) => scalar.text),
        found,
      ),
      places: scalars,
    };
  }
  if (found?.kind === 'scalar' && found.text.trim() !== '') {
    // PD splits a string at its commas. TiUP rejects the string, which another finding reports.
    const levels = found.text.split(',').map((level) => level.trim());
    return { value: fromFile(levels, found), places: levels.map(() => found) };
  }
  return { value: byDefault([]), places: [] };
}

/** Reads the isolation level. PD needs one name. For a list, the first item is used, and a rule reports the error. */
function readIsolation(value: YamlNode | undefined): Sourced<string> {
  const found = resolve(value);
  if (found?.kind === 'scalar') return fromFile(found.text, found);
  if (found?.kind === 'sequence') return fromFile(asScalar(found.items[0])?.text ?? '', found);
  return byDefault('');
}

function positiveInteger(text: string): number | undefined {
  return /^[0-9]+$/.test(text) && Number(text) > 0 ? Number(text) : undefined;
}

function ratio(text: string): number | undefined {
  return /^[0-9]*\.?[0-9]+$/.test(text) ? Number(text) : undefined;
}
