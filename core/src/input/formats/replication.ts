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

/**
 * Returns the replication settings. `maps` are in order of precedence: the first map that sets a key wins. An invalid
 * value is listed in `refused`, and the default is used instead.
 */
export function readReplication(maps: readonly (MapNode | undefined)[]): Replication {
  const findValue = (path: string): YamlNode | undefined => {
    for (const map of maps) {
      const value = findPath(map, path)?.value;
      if (value !== undefined) return value;
    }
    return undefined;
  };
  const refused: RefusedSetting[] = [];
  const readSetting = <T extends string | number | boolean>(
    key: string,
    parse: (text: string) => T | undefined,
    fallback: T,
    fallbackText = String(fallback),
  ): Sourced<T> => {
    const scalar = asScalar(findValue(key));
    if (scalar === undefined) return byDefault(fallback);
    const value = parse(scalar.text);
    if (value !== undefined) return fromFile(value, scalar);
    // `written` is the invalid text, and `counted` is the default that is used instead.
    if (scalar.text !== '') refused.push({ key, written: scalar.text, counted: fallbackText });
    return byDefault(fallback);
  };
  const locationLabels = readLocationLabels(findValue('replication.location-labels'));
  const isolation = findValue('replication.isolation-level');
  return {
    maxReplicas: readSetting('replication.max-replicas', parsePositiveInteger, pdDefaults.maxReplicas),
    locationLabels: locationLabels.value,
    locationLabelPlaces: locationLabels.places,
    isolationLevel: readIsolation(isolation),
    ...(isolation === undefined ? {} : { isolationLevelNode: isolation }),
    maxStoreDownTimeMs: readSetting(
      'schedule.max-store-down-time',
      parseGoDuration,
      pdDefaults.maxStoreDownTimeMs,
      '30m',
    ),
    lowSpaceRatio: readSetting('schedule.low-space-ratio', parseRatio, pdDefaults.lowSpaceRatio),
    enablePlacementRules: readSetting(
      'replication.enable-placement-rules',
      booleanOf,
      pdDefaults.enablePlacementRules,
    ),
    strictlyMatchLabel: readSetting(
      'replication.strictly-match-label',
      booleanOf,
      pdDefaults.strictlyMatchLabel,
    ),
    refused,
  };
}

/** Reads `location-labels`: the label names, and the place of each. */
function readLocationLabels(value: YamlNode | undefined): {
  value: Sourced<readonly string[]>;
  places: readonly Place[];
} {
  const resolved = resolve(value);
  if (resolved?.kind === 'sequence') {
    const scalars = resolved.items.map(asScalar).filter((item) => item !== undefined);
    return {
      value: fromFile(
        scalars.map((scalar) => scalar.text),
        resolved,
      ),
      places: scalars,
    };
  }
  if (resolved?.kind === 'scalar' && resolved.text.trim() !== '') {
    // PD splits a string at its commas, so the same is done here. TiUP accepts only a list; that error is reported
    // elsewhere.
    const labels = resolved.text.split(',').map((level) => level.trim());
    return { value: fromFile(labels, resolved), places: labels.map(() => resolved) };
  }
  return { value: byDefault([]), places: [] };
}

/** Reads the isolation level. PD needs one name. For a list, the first item is used, and a lint rule reports the error. */
function readIsolation(value: YamlNode | undefined): Sourced<string> {
  const resolved = resolve(value);
  if (resolved?.kind === 'scalar') return fromFile(resolved.text, resolved);
  if (resolved?.kind === 'sequence') return fromFile(asScalar(resolved.items[0])?.text ?? '', resolved);
  return byDefault('');
}

function parsePositiveInteger(text: string): number | undefined {
  return /^[0-9]+$/.test(text) && Number(text) > 0 ? Number(text) : undefined;
}

function parseRatio(text: string): number | undefined {
  return /^[0-9]*\.?[0-9]+$/.test(text) ? Number(text) : undefined;
}
