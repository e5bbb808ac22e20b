import { cached } from '../../base/collections/maps';
import { oldestKnown } from '../../base/facts/versions';
import { isNearMatch, nearest } from '../../base/findings/nearest';
import { tr } from '../../base/messages/message';
import type { ConfigMap } from '../../input/config/maps';
import { isPdSectionWithValue } from '../../input/config/pd-decoding';
import { isBeforeCatalogue, isFree } from '../../input/config/setting';
import { type ConfigEntry, configEntries } from '../../input/formats/keys';
import {
  type ConfigComponent,
  configComponents,
  configKey,
  configKeys,
} from '../../input/schemas/config/catalogue';
import { isComplete, refusesUnknown } from '../../input/schemas/config/reactions';
import { choiceFix, safeFix } from '../messages';
import type { Fix, Rule, Violation } from '../rule';
import { eachMap, programName, unknownSeverity } from './judge';
import { renameEdits } from './renamed';
import { capacityFixes, dirsOfCapacity } from './tiflash-capacity';
import { removalFixes } from './value-fixes';

export const unknownKey: Rule = {
  code: 'config/unknown-key',
  severity: 'error',
  onFragments: true,
  title: tr('A configuration key that no version of the component has'),
  check: eachMap(function* (config) {
    let section = '';
    for (const entry of configEntries(config.map)) {
      // Keys below an unknown section are covered by the finding on that section.
      if (section !== '' && entry.key.startsWith(`${section}.`)) continue;
      if (isKnown(config.component, entry) || isFree(config, entry.key)) continue;
      if (isPdSectionWithValue(entry, config)) continue;
      if (entry.value?.kind === 'map') section = entry.key;
      const found = violation(config, entry);
      if (found !== undefined) yield found;
    }
  }),
};

/** Returns true for a known key or section. A map in place of a plain value counts: `config/wrong-type` reports it. */
function isKnown(component: ConfigComponent, { key, value, above }: ConfigEntry): boolean {
  if (configKey(component, key) !== undefined) return true;
  if (above !== '' && configKey(component, above) !== undefined) return true;
  const isSection = value === undefined || value.kind === 'map' || value.kind === 'sequence';
  return isSection && sectionsOf(component).has(key);
}

const sections = new Map<ConfigComponent, ReadonlySet<string>>();

function sectionsOf(component: ConfigComponent): ReadonlySet<string> {
  return cached(sections, component, () => new Set(namesOf(component).flatMap(sectionsAbove)));
}

/** Returns `a` and `a.b` for `a.b.c`. */
function sectionsAbove(key: string): string[] {
  return [...key.matchAll(/\./g)].map(({ index }) => key.slice(0, index));
}

function namesOf(component: ConfigComponent): string[] {
  const own = [...configKeys(component).keys()];
  return component === 'tiflash-learner' ? [...own, ...configKeys('tikv').keys()] : own;
}

const messages = {
  refused: tr('{program} has no key {key}, so TiUP’s config check fails.'),
  profile: tr('TiFlash has no setting {key}: it does not start with an unknown one in its default profile.'),
  ignored: tr('{program} has no key {key}: it has no effect.'),
  notLater: tr(
    '{program} has no key {key} from {oldest} on, and the keys of {version} are not known. Did you mean {meant}?',
  ),
  meant: tr(' Did you mean {meant}?'),
  meantCapacity: tr(
    ' Did you mean {meant}? It takes a list of bytes, one for each entry of the `dir` beside it, which must be set too.',
  ),
  elsewhere: tr(' {other} has it.'),
  rename: tr('Rename {key} to {meant}'),
};

/** Returns the only candidate that is `key` plus a section, such as `replication.max-replicas` for `max-replicas`. */
function inSection(key: string, candidates: readonly string[]): string | undefined {
  const [only, ...others] = candidates.filter((candidate) => candidate.endsWith(`.${key}`));
  return others.length === 0 ? only : undefined;
}

/** Reports a key only if it is one letter away from a known key. Versions before the catalogue may have had other keys. */
function likelyTypo(config: ConfigMap, entry: ConfigEntry, meant: string | undefined): Violation | undefined {
  const { key, pair } = entry;
  if (meant === undefined || !isNearMatch(key, meant)) return undefined;
  const isThere = configEntries(config.map).some((each) => each.key === meant);
  const edits = isThere ? [] : renameEdits(entry, meant, config);
  return {
    at: pair.key,
    template: messages.notLater,
    args: {
      program: programName(config.component),
      key,
      meant,
      oldest: oldestKnown,
      version: config.version,
    },
    severity: 'warning',
    fixes: choiceFix(messages.rename, { key, meant }, edits),
  };
}

function violation(config: ConfigMap, entry: ConfigEntry): Violation | undefined {
  const { component } = config;
  const { key, pair } = entry;
  const candidates = entry.value?.kind === 'map' ? [...sectionsOf(component)] : namesOf(component);
  const sectioned = inSection(key, candidates);
  const meant = sectioned ?? nearest(key, candidates);
  if (isBeforeCatalogue(config)) return likelyTypo(config, entry, meant);
  if (meant === undefined && !isComplete(component, key)) return undefined;
  const other =
    meant?.endsWith(`.${key}`) === true
      ? undefined
      : configComponents.find((each) => each !== component && configKeys(each).has(key));
  const refused = refusesUnknown(config, key);
  const stated = refused ? (component === 'tiflash' ? messages.profile : messages.refused) : messages.ignored;
  const capacityDirs = meant === undefined ? undefined : dirsOfCapacity(meant, entry, config);
  const question = capacityDirs === undefined ? messages.meant : messages.meantCapacity;
  const more = other !== undefined ? messages.elsewhere : meant !== undefined ? question : '';
  const isThere = configEntries(config.map).some((each) => each.key === meant);
  const make =
    sectioned !== undefined || (meant !== undefined && isNearMatch(key, meant)) ? safeFix : choiceFix;
  const renameFixes = (): readonly Fix[] => {
    if (meant === undefined || other !== undefined || isThere) return [];
    if (capacityDirs !== undefined) return capacityFixes(entry, meant, capacityDirs, config);
    return make(messages.rename, { key, meant }, renameEdits(entry, meant, config));
  };
  const fixes = renameFixes();
  return {
    at: pair.key,
    template: tr('{stated}{more}', { stated, more }),
    args: {
      program: programName(component),
      key,
      meant: meant ?? '',
      other: other === undefined ? '' : programName(other),
    },
    severity: unknownSeverity(config, key),
    fixes: fixes.length > 0 || other !== undefined ? fixes : removalFixes({ entry }, config),
  };
}
