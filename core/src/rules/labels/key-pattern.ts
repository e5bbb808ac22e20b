import { append } from '../../base/collections/maps';
import { rememberedEach } from '../../base/collections/remembered';
import { tr } from '../../base/messages/message';
import type { Place } from '../../base/text/tree/node';
import { asScalar } from '../../base/text/tree/walk';
import { isTemplate } from '../../base/text/yaml/templates';
import { keyPlace, replaceWord } from '../../edits/label-edits';
import type { Cluster, Instance } from '../../input/cluster/cluster';
import { labelOf } from '../locations';
import { maxChoices, related, relatedForFirstFew, safeFix, triedFix } from '../messages';
import type { Rule } from '../rule';
import { labelKeysOf } from './level-fixes';
import { renameToLevels } from './other-names';

/** Returns true if a label key matches TiKV's pattern. PD uses the same pattern for location labels and store labels. */
export function isLabelKey(key: string): boolean {
  return /^[$]?[A-Za-z0-9]([-A-Za-z0-9_./]*[A-Za-z0-9])?$/.test(key);
}

/**
 * Returns true if `location-labels` is written as one string instead of a list. The rule
 * `labels/location-labels-shape` reports and fixes that.
 */
function areLevelsOneString({ replication }: Cluster): boolean {
  const [first] = replication.locationLabelPlaces;
  return first !== undefined && first === replication.locationLabels.at;
}

export const keyPattern: Rule = {
  code: 'labels/key-pattern',
  severity: 'error',
  onFragments: true,
  title: tr('A label key that TiKV or PD refuses'),
  check: function* (cluster, context) {
    const placesByInvalidKey = new Map<string, Place[]>();
    const validKeys = new Set<string>();
    const checkKey = (key: string, at: Place) => {
      if (validKeys.has(key)) return;
      if (isLabelKey(key) || isTemplate(key)) validKeys.add(key);
      else append(placesByInvalidKey, key, at);
    };
    const { locationLabels, locationLabelPlaces } = cluster.replication;
    if (!areLevelsOneString(cluster))
      locationLabels.value.forEach((level, index) => {
        const at = locationLabelPlaces[index];
        if (at !== undefined) checkKey(level, at);
      });
    const stores = [...context.tikv, ...context.ofRole('tiflash')];
    // Return early in the common case that all keys are valid. The result for each store is cached.
    if (placesByInvalidKey.size === 0 && !mapStoresCached(stores, '', hasInvalidKey).includes(true)) return;
    for (const { labels } of stores) {
      for (const label of labels) if (!validKeys.has(label.key)) checkKey(label.key, keyPlace(label));
    }
    for (const [key, places] of placesByInvalidKey) {
      const [at, ...others] = places;
      if (at === undefined) continue;
      const meant = intendedKey(key, validKeys);
      const isolation = asScalar(cluster.replication.isolationLevelNode);
      const renamed = (name: string) =>
        (isolation?.text === key ? [...places, isolation] : places).map((place) =>
          replaceWord(place, key, name),
        );
      const together = meant === undefined ? renameToLevels(context.locations) : [];
      yield {
        at,
        template: meant === undefined ? messages.refused : messages.meant,
        args: { key, meant: meant ?? '' },
        related: relatedForFirstFew(others, (place) => related(place, tr('Here too.'))),
        fixes:
          meant === undefined
            ? together.length > 0
              ? together
              : possibleKeys(key, locationLabels.value, stores).flatMap((name) =>
                  triedFix(context, messages.replace, { key, meant: name }, renamed(name)),
                )
            : safeFix(messages.replace, { key, meant }, renamed(meant)),
      };
    }
  },
};

const mapStoresCached = rememberedEach<Instance, boolean>();

function hasInvalidKey({ labels }: Instance): boolean {
  return labels.some(({ key }) => !isLabelKey(key));
}

/**
 * Guesses which key the user meant. Prefers a key from `used` that has the same letters and digits. Otherwise returns
 * the trimmed key, if it is valid.
 */
function intendedKey(key: string, used: ReadonlySet<string>): string | undefined {
  const lettersAndDigits = (text: string) => text.replace(/[^\p{L}\p{N}]/gu, '').toLowerCase();
  const similarKey = [...used].find(
    (other) => isLabelKey(other) && lettersAndDigits(other) === lettersAndDigits(key),
  );
  return similarKey ?? (isLabelKey(key.trim()) ? key.trim() : undefined);
}

/**
 * Returns the keys that an invalid one may stand for: the levels that its stores lack, or the stores' keys that are no
 * levels. Without any, it is the key with dashes for its other characters.
 */
function possibleKeys(key: string, levels: readonly string[], stores: readonly Instance[]): string[] {
  const owners = stores.filter((store) => labelOf(store, key));
  const unmatched = (
    levels.includes(key)
      ? labelKeysOf(stores).filter((other) => !levels.includes(other))
      : levels.filter((level) => owners.every((store) => !labelOf(store, level)))
  ).filter(isLabelKey);
  if (unmatched.length > 0) return unmatched.slice(0, maxChoices);
  const dashed = key.replace(/[^A-Za-z0-9]+/g, '-').replace(/^-|-$/g, '');
  // A key in another script leaves no letters.
  return dashed === '' ? ['zone', 'rack', 'host'].filter((name) => !levels.includes(name)) : [dashed];
}

const refusal = tr('“{key}” cannot be a label key: TiKV and PD do not start with it.');

const messages = {
  refused: tr('{refusal} Use letters and digits, with - _ . / inside.', { refusal }),
  meant: tr('{refusal} Did you mean {meant}?', { refusal }),
  replace: tr('Replace “{key}” by {meant}'),
};
