/** Reports the kinds and fields that older releases of TiDB Operator do not have. */

import { groupBy } from '../../../base/collections/maps';
import type { Finding } from '../../../base/findings/finding';
import { type Details, newFinding } from '../../../base/findings/finding';
import { message, type Template, tr } from '../../../base/messages/message';
import type { MapNode, Pair, Place } from '../../../base/text/tree/node';
import { asMap, entries, find, mapAt } from '../../../base/text/tree/walk';
import { fieldSince } from '../../schemas/operator/field-releases';
import { findPath } from '../keys';
import { itemsOf } from './validate/component';

const messages: Record<'kind' | 'needs' | 'more' | 'mount', Template> = {
  kind: tr('{key} needs TiDB Operator {since}: older releases do not have this kind.'),
  needs: tr('{key} needs TiDB Operator {since}: older releases refuse it as an unknown field.'),
  mount: tr(
    'TiDB Operator v2.0 refuses a mount without a type, and only later releases take it. Give it a type.',
  ),
  more: tr('{key} needs {since} too.'),
};

/** A field that the first release of v2 lacks. `since` is the release that introduced it. */
interface NewerField {
  readonly key: string;
  readonly pair: Pair;
  readonly since: string;
}

/**
 * Returns one finding for each newer release that a Kubernetes object needs, placed at the first field from that
 * release. The severity is only `information`, because the file does not say which release is installed.
 */
export function checkReleases(kind: string, root: MapNode): readonly Finding[] {
  // The empty path asks for the release that introduced the kind itself.
  const since = fieldSince(kind, '');
  const kindPair = find(root, 'kind');
  if (since !== undefined && kindPair !== undefined)
    return [releaseFinding(kindPair.value ?? kindPair.key, messages.kind, { args: { key: kind, since } })];
  const newerFields = newerFieldsIn(kind, mapAt(root, 'spec'), '');
  return [...groupBy(newerFields, ({ since }) => since)].map(([since, [first, ...others]]) =>
    releaseFinding(first.pair.key, messages.needs, {
      args: { key: first.key, since },
      related: others.map(({ key, pair }) => ({
        at: pair.key,
        message: message(messages.more, { key, since }),
      })),
    }),
  );
}

function releaseFinding(place: Place, template: Template, details?: Details): Finding {
  return newFinding('operator/needs-release', 'information', place, template, details);
}

/**
 * Reports volume mounts without a `type`. The CRDs of v2.0 require the type, so these mounts need a later release,
 * such as v2.2.
 */
export function untypedMounts(root: MapNode): Finding[] {
  return itemsOf(asMap(findPath(root, 'spec.template.spec')?.value), 'volumes')
    .flatMap(({ map }) => itemsOf(map, 'mounts'))
    .filter(({ map }) => find(map, 'type') === undefined)
    .map(({ head: mountPlace }) => releaseFinding(mountPlace, messages.mount));
}

function newerFieldsIn(kind: string, map: MapNode | undefined, prefix: string): NewerField[] {
  return entries(map).flatMap((pair): NewerField[] => {
    const path = prefix + pair.key.text;
    const key = path.replace(/^template\.spec\./, '');
    const since = fieldSince(kind, key);
    if (since !== undefined) return [{ key, pair, since }];
    return newerFieldsIn(kind, asMap(pair.value), `${path}.`);
  });
}
