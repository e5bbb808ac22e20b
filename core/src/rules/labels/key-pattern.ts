import { append } from '../../base/collections/maps';
import { rememberedEach } from '../../base/collections/remembered';
import { tr } from '../../base/messages/message';
import type { Place } from '../../base/text/tree/node';
import { isTemplate } from '../../base/text/yaml/templates';
import type { Cluster, Instance } from '../../input/cluster/cluster';
import { keyPlace, replaceWord } from '../label-edits';
import { related, relatedAll, safeFix } from '../messages';
import type { Rule } from '../rule';

/** Returns true if a label key matches TiKV's pattern. PD uses the same pattern for location labels and store labels. */
export function isLabelKey(key: string): boolean {
  return /^[$]?[A-Za-z0-9]([-A-Za-z0-9_./]*[A-Za-z0-9])?$/.test(key);
}

/** Returns true if the levels are one string instead of a list. `labels/location-labels-shape` reports and fixes that. */
function isOneText({ replication }: Cluster): boolean {
  const [first] = replication.locationLabelPlaces;
  return first !== undefined && first === replication.locationLabels.at;
}

export const keyPattern: Rule = {
  code: 'labels/key-pattern',
  severity: 'error',
  onFragments: true,
  title: tr('A label key that TiKV or PD refuses'),
  check: function* (cluster, context) {
    const refused = new Map<string, Place[]>();
    const fine = new Set<string>();
    const add = (key: string, at: Place) => {
      if (fine.has(key)) return;
      if (isLabelKey(key) || isTemplate(key)) fine.add(key);
      else append(refused, key, at);
    };
    const { locationLabels, locationLabelPlaces } = cluster.replication;
    if (!isOneText(cluster))
      locationLabels.value.forEach((level, index) => {
        const at = locationLabelPlaces[index];
        if (at !== undefined) add(level, at);
      });
    const stores = [...context.tikv, ...context.ofRole('tiflash')];
    if (refused.size === 0 && !eachStore(stores, '', hasInvalidKey).includes(true)) return;
    for (const { labels } of stores) {
      for (const label of labels) if (!fine.has(label.key)) add(label.key, keyPlace(label));
    }
    for (const [key, places] of refused) {
      const [at, ...others] = places;
      if (at === undefined) continue;
      const meant = meantBy(key, fine);
      const edits = places.map((place) => replaceWord(place, key, meant ?? ''));
      yield {
        at,
        template: meant === undefined ? messages.refused : messages.meant,
        args: { key, meant: meant ?? '' },
        related: relatedAll(others, (place) => related(place, tr('Here too.'))),
        fixes: meant === undefined ? [] : safeFix(messages.replace, { key, meant }, edits),
      };
    }
  },
};

const eachStore = rememberedEach<Instance, boolean>();

function hasInvalidKey({ labels }: Instance): boolean {
  return labels.some(({ key }) => !isLabelKey(key));
}

/** Returns the intended key: a key in use with the same letters and digits, or else the trimmed key if that is valid. */
function meantBy(key: string, used: ReadonlySet<string>): string | undefined {
  const letters = (text: string) => text.replace(/[^\p{L}\p{N}]/gu, '').toLowerCase();
  const same = [...used].find((other) => isLabelKey(other) && letters(other) === letters(key));
  return same ?? (isLabelKey(key.trim()) ? key.trim() : undefined);
}

const refusal = tr('“{key}” cannot be a label key: TiKV and PD do not start with it.');

const messages = {
  refused: tr('{refusal} Use letters and digits, with - _ . / inside.', { refusal }),
  meant: tr('{refusal} Did you mean {meant}?', { refusal }),
  replace: tr('Replace “{key}” by {meant}'),
};
