import { oldestKnown } from '../../base/facts/versions';
import { isNearMatch, nearest } from '../../base/findings/nearest';
import { message, tr } from '../../base/messages/message';
import { movePair } from '../../base/text/edit/move-pair';
import { asMap, find } from '../../base/text/tree/walk';
import type { Cluster } from '../../input/cluster/cluster';
import type { ConfigMap } from '../../input/config/maps';
import { isPdSectionWithValue } from '../../input/config/pd-decoding';
import { isBeforeCatalogue, isInFreeFormMap } from '../../input/config/setting';
import { type ConfigEntry, configEntries } from '../../input/formats/keys';
import {
  type ConfigComponent,
  configComponents,
  configKey,
  configKeys,
} from '../../input/schemas/config/catalogue';
import { isCatalogueComplete, refusesUnknown } from '../../input/schemas/config/reactions';
import { keysOf, sectionsOf } from '../../input/schemas/config/sections';
import type { ServerSection } from '../../input/schemas/tiup/field';
import { serverSections } from '../../input/schemas/tiup/topology';
import { choiceFix } from '../messages';
import type { Fix, Rule, Violation } from '../rule';
import { configFix } from './config-fix';
import { renameEdits } from './renamed';
import { eachConfigMap, programName, unknownKeySeverity } from './setting-checks';
import { capacityFixes, dirsOfCapacity } from './tiflash-capacity';
import { removalFixes } from './value-fixes';

const checkMaps = eachConfigMap(function* (config) {
  let unknownSection = '';
  for (const entry of configEntries(config.map)) {
    // Keys below an unknown section are covered by the finding on that section.
    if (unknownSection !== '' && entry.key.startsWith(`${unknownSection}.`)) continue;
    // Some maps, such as the labels, are free-form: they accept any key.
    if (isKnown(config.component, entry) || isInFreeFormMap(config, entry.key)) continue;
    // `pd/unreadable-table` reports a section of PD that has a value instead of keys.
    if (isPdSectionWithValue(entry, config)) continue;
    if (entry.value?.kind === 'map') unknownSection = entry.key;
    const found = violation(config, entry);
    if (found !== undefined) yield found;
  }
});

/** Reports keys that are missing from the catalogue, our list of the configuration keys of all supported versions. */
export const unknownKey: Rule = {
  code: 'config/unknown-key',
  severity: 'error',
  onFragments: true,
  title: tr('A configuration key that no version of the component has'),
  check: (cluster, context) =>
    [...checkMaps(cluster, context)].map((found) => asMisplacedField(found, cluster) ?? found),
};

/**
 * Returns true for a known key or section. It also accepts `a.b` if `a` is a known key with a plain value, because
 * `config/wrong-type` already reports that mistake.
 */
function isKnown(component: ConfigComponent, { key, value, parentPath: parentKey }: ConfigEntry): boolean {
  if (configKey(component, key) !== undefined) return true;
  if (parentKey !== '' && configKey(component, parentKey) !== undefined) return true;
  const isSection = value === undefined || value.kind === 'map' || value.kind === 'sequence';
  return isSection && sectionsOf(component).has(key);
}

/** Returns the violation with a fix that moves its key, if that is a field of TiUP which stands in the instance's `config`. */
function asMisplacedField(found: Violation, { instances }: Cluster): Violation | undefined {
  const key = found.args?.key;
  const hasField = ({ fields }: ServerSection) => fields.some(({ name }) => name === key);
  if (typeof key !== 'string' || !serverSections.some(hasField)) return undefined;
  const owner = instances.find(({ config }) => find(asMap(config), key)?.key === found.at);
  const [section, item, config] = [
    serverSections.find(({ name }) => name === owner?.section),
    asMap(owner?.node),
    asMap(owner?.config),
  ];
  const pair = find(config, key);
  if (!section || !hasField(section) || !item || !config || !pair || find(item, key)) return undefined;
  const fixes = choiceFix(messages.moveOut, { key }, movePair(config, pair, item, []));
  return { ...found, template: messages.fieldOfTiup, fixes };
}

const messages = {
  fieldOfTiup: tr('{program} has no key {key}. It is a field of TiUP, and belongs beside “host”.'),
  moveOut: tr('Move {key} out of “config”'),
  refused: tr('{program} has no key {key}, so TiUP’s config check fails.'),
  profile: tr('TiFlash has no setting {key}: it does not start with an unknown one in its default profile.'),
  ignored: tr('{program} has no key {key}: it has no effect.'),
  beforeCatalogue: tr(
    '{program} has no key {key} from {oldest} on, and the keys of {version} are not known. Did you mean {meant}?',
  ),
  meant: tr(' Did you mean {meant}?'),
  meantCapacity: tr(
    ' Did you mean {meant}? It takes a list of bytes, one for each entry of the `dir` beside it, which must be set too.',
  ),
  inOtherComponent: tr(' {other} has it.'),
  rename: tr('Rename {key} to {meant}'),
};

/**
 * Completes a key that lacks its section: `max-replicas` becomes `replication.max-replicas`. Returns undefined unless
 * exactly one candidate matches.
 */
function keyWithSection(key: string, candidates: readonly string[]): string | undefined {
  const [only, ...others] = candidates.filter((candidate) => candidate.endsWith(`.${key}`));
  return others.length === 0 ? only : undefined;
}

/**
 * Checks a key of a version that is older than the catalogue. Such a version may have had other keys, so the key is
 * reported only if it is one letter away from `meant`, the nearest known key.
 */
function likelyTypo(config: ConfigMap, entry: ConfigEntry, meant: string | undefined): Violation | undefined {
  const { key, pair } = entry;
  if (meant === undefined || !isNearMatch(key, meant)) return undefined;
  const isMeantKeySet = configEntries(config.map).some((other) => other.key === meant);
  return {
    at: pair.key,
    template: messages.beforeCatalogue,
    args: {
      program: programName(config.component),
      key,
      meant,
      oldest: oldestKnown,
      version: config.version,
    },
    severity: 'warning',
    fixes: isMeantKeySet ? [] : renameFix(config, entry, meant, false),
  };
}

function renameFix(config: ConfigMap, entry: ConfigEntry, meant: string, safe: boolean): Fix[] {
  const title = message(messages.rename, { key: entry.key, meant });
  return configFix(config, { title, safe }, () => renameEdits(entry, meant, config));
}

/**
 * Returns the violation for an unknown key, or undefined if the key may exist after all. `meant` is the known key
 * that the user probably meant. The fix renames the key to `meant`, or else removes it.
 */
function violation(config: ConfigMap, entry: ConfigEntry): Violation | undefined {
  const { component } = config;
  const { key, pair } = entry;
  const mapKeys = () => keysOf(component).filter((one) => configKey(component, one)?.type === 'object');
  const candidates =
    entry.value?.kind === 'map' ? [...sectionsOf(component), ...mapKeys()] : keysOf(component);
  const meantWithSection = keyWithSection(key, candidates);
  const nearestKey = nearest(key, candidates);
  // The same name in another section is likelier than a similar name, unless that is only one letter off.
  const name = key.slice(key.lastIndexOf('.') + 1);
  const mayBeMisplaced =
    name.includes('-') &&
    isCatalogueComplete(component, key) &&
    !(nearestKey && isNearMatch(key, nearestKey));
  const meant =
    meantWithSection ?? (mayBeMisplaced ? keyWithSection(name, candidates) : undefined) ?? nearestKey;
  if (isBeforeCatalogue(config)) return likelyTypo(config, entry, meant);
  // Where the catalogue is incomplete, a key that resembles no known key may well exist.
  if (meant === undefined && !isCatalogueComplete(component, key)) return undefined;
  // Another component that has this key. It is not mentioned if the key only lacks its section.
  const otherComponent =
    meant?.endsWith(`.${key}`) === true
      ? undefined
      : configComponents.find((other) => other !== component && configKeys(other).has(key));
  const isRefused = refusesUnknown(config, key);
  const problem = isRefused
    ? component === 'tiflash'
      ? messages.profile
      : messages.refused
    : messages.ignored;
  // Each capacity list of TiFlash belongs to a list of directories. If `meant` is `storage.main.capacity`, for example,
  // this is `storage.main.dir`.
  const dirsKey = meant === undefined ? undefined : dirsOfCapacity(meant, entry, config);
  const question = dirsKey === undefined ? messages.meant : messages.meantCapacity;
  const hint = otherComponent !== undefined ? messages.inOtherComponent : meant !== undefined ? question : '';
  const isMeantKeySet = configEntries(config.map).some((other) => other.key === meant);
  // The rename is safe if the key only lacks its section or is one letter off. Otherwise the user must choose it.
  const isSafe = meantWithSection !== undefined || (meant !== undefined && isNearMatch(key, meant));
  const renameFixes = (): readonly Fix[] => {
    if (meant === undefined || otherComponent !== undefined || isMeantKeySet) return [];
    if (dirsKey !== undefined) return capacityFixes(entry, meant, dirsKey, config);
    return renameFix(config, entry, meant, isSafe);
  };
  const fixes = renameFixes();
  return {
    at: pair.key,
    template: tr('{stated}{more}', { stated: problem, more: hint }),
    args: {
      program: programName(component),
      key,
      meant: meant ?? '',
      other: otherComponent === undefined ? '' : programName(otherComponent),
    },
    severity: unknownKeySeverity(config, key),
    fixes: fixes.length > 0 || otherComponent !== undefined ? fixes : removalFixes({ entry }, config),
  };
}
