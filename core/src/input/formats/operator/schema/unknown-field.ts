/** Reports a key that the schema lacks. It may be misspelt, or be a right name in the wrong place. */

import { type Finding, type Fix, replacement } from '../../../../base/findings/finding';
import { moveFix } from '../../../../base/findings/move-fix';
import { isNearMatch, nearest } from '../../../../base/findings/nearest';
import { message, tr, withParts } from '../../../../base/messages/message';
import { copyPair, movePair, withRemoval } from '../../../../base/text/edit/move-pair';
import { setTomlValue } from '../../../../base/text/edit/toml-edit';
import type { Edit, MapNode, Pair } from '../../../../base/text/tree/node';
import { asMap, asScalar, find, itemsAt } from '../../../../base/text/tree/walk';
import { configComponents, configKeys } from '../../../schemas/config/catalogue';
import { sectionsOf } from '../../../schemas/config/sections';
import { resourceNames } from '../../../schemas/operator/known-values';
import { type OpenApiSchema, schemaRow } from '../../../schemas/operator/schema';
import { effectiveJson, fieldSchema } from '../json';
import * as messages from '../messages';
import { manifestError } from '../problem';
import { moveUpFix, resourcesBlock } from './resources-block';
import type { SchemaContext } from './value';

const misplaced = tr(
  '“{key}” is not a field of {where}. The API server’s strict check refuses it, and without the check it is silently dropped. It belongs in {place}.',
);
const misplacedInList = tr(
  '“{key}” is not a field of {where}. The API server’s strict check refuses it, and without the check it is silently dropped. It belongs in each entry of {place}.',
);
const noResource = tr(
  '“{key}” is not a resource of Kubernetes, so it sets nothing in {where}. Did you mean “{nearest}”?',
);

/** A place at which a key is valid, with the edits that move it there. */
interface Home {
  readonly path: string;
  /** The name of the list at `path`, if the key belongs in its entries. */
  readonly list?: string;
  readonly edits: readonly Edit[];
}

/** Returns true if the value of the unknown key is valid under a schema. */
type Fits = (schema: OpenApiSchema | undefined) => boolean;

/** Returns the finding for a key of `map` that is not among `fieldNames`. */
export function unknownField(
  context: SchemaContext,
  map: MapNode,
  pair: Pair,
  fieldNames: readonly string[],
  fits: Fits,
): Finding {
  const { path } = context;
  const key = pair.key.text;
  const where = path === '' ? context.kind : path;
  const error = (
    template: typeof misplaced,
    args: Finding['message']['args'],
    fixes: readonly Fix[] = [],
  ) => ({
    ...manifestError('operator/unknown-field', pair.key, template, args, below(path, key), fixes),
    varyingArgs: ['where'],
  });
  if (key === 'resources' && fieldNames.includes('requests') && fieldNames.includes('limits'))
    return error(resourcesBlock, { where }, moveUpFix(map, pair));
  const suggestion = nearest(key, fieldNames);
  // A baseline knows a finding by its arguments, so the right place is not one of them.
  const args = { key, where, ...(suggestion && { nearest: suggestion }) };
  const home = suggestion && isNearMatch(key, suggestion) ? undefined : homeOf(context, map, pair, fits);
  if (home !== undefined) {
    return error(
      withParts(home.list ? misplacedInList : misplaced, { place: home.list ?? home.path }),
      args,
      moveFix(pair, home.path, home.edits),
    );
  }
  if (suggestion === undefined) return error(messages.unknownField.unknown, args);
  return error(messages.unknownField.nearest, args, renameFix(map, pair, suggestion));
}

/** Returns a warning if a key of `requests` or `limits` is nearly the name of a resource. The schema takes any key there. */
export function misspeltResource({ path }: SchemaContext, map: MapNode, pair: Pair): Finding[] {
  const key = pair.key.text;
  if (!/\.(?:requests|limits)$/.test(path) || resourceNames.includes(key)) return [];
  const meant = resourceNames.find((name) => isNearMatch(key, name));
  // `gpu` is one letter from `cpu`, and is no slip for it.
  if (meant === undefined || key === 'gpu') return [];
  const args = { key, where: path, nearest: meant };
  const fixes = renameFix(map, pair, meant);
  const finding = manifestError(
    'operator/unknown-field',
    pair.key,
    noResource,
    args,
    below(path, key),
    fixes,
  );
  return [{ ...finding, severity: 'warning' }];
}

function renameFix(map: MapNode, { key }: Pair, name: string): Fix[] {
  const title = message(messages.fixes.rename, { name });
  return find(map, name) ? [] : [replacement(title, isNearMatch(key.text, name), key, name)];
}

const below = (path: string, ...steps: readonly string[]) => [path, ...steps].filter(Boolean).join('.');

/** Returns the one place where a key is valid: in the server's settings, a few levels down, or further up. */
function homeOf(context: SchemaContext, map: MapNode, pair: Pair, fits: Fits): Home | undefined {
  const key = pair.key.text;
  const { schema, path, parent } = context;
  if (resourceNames.includes(key) && asScalar(pair.value) && fieldSchema(schema, 'requests'))
    return { path: below(path, 'requests'), edits: movePair(map, pair, map, ['requests']) };
  const [only, other] = homesBelow(schema, map, pair, fits);
  if (only !== undefined && other === undefined) return { ...only, path: below(path, only.path) };
  const inSettings = homeInSettings(context, map, pair);
  if (inSettings !== undefined || only !== undefined) return inSettings;
  for (let outer = parent; outer !== undefined; outer = outer.parent) {
    const outerMap = asMap(outer.node);
    if (
      outerMap &&
      !find(outerMap, key) &&
      outer.schema.fields?.[key] !== undefined &&
      fits(fieldSchema(outer.schema, key))
    )
      return { path: outer.path || outer.kind, edits: movePair(map, pair, outerMap, []) };
  }
  return undefined;
}

/** The most levels by which a key is moved down. */
const maxDepth = 2;

/**
 * Returns the nearest places below a map that take the key, with paths from that map. A list counts only if the file has
 * entries in it, and then each of them gets the key.
 */
function homesBelow(schema: OpenApiSchema, map: MapNode, pair: Pair, fits: Fits): Home[] {
  const key = pair.key.text;
  let level = [{ schema, steps: [] as readonly string[] }];
  for (let depth = 0; depth < maxDepth; depth++) {
    level = level.flatMap((outer) =>
      Object.entries(outer.schema.fields ?? {}).map(([name, row]) => ({
        schema: schemaRow(row),
        steps: [...outer.steps, name],
      })),
    );
    const homes = level.flatMap(({ schema: { items, fields }, steps }) => {
      const row = (items === undefined ? fields : schemaRow(items).fields)?.[key];
      if (typeof row !== 'number' || !fits(schemaRow(row))) return [];
      if (items === undefined)
        return { path: steps.join('.'), edits: movePair(map, pair, map, steps), steps };
      const entries =
        steps.length > 1 ? [] : itemsAt(map, steps[0] ?? '').flatMap((item) => asMap(item) ?? []);
      const added = entries.flatMap((entry) => copyPair(pair, entry, []));
      return entries.length > 0
        ? { path: steps.join('.'), list: steps.join('.'), edits: withRemoval(map, pair, added), steps }
        : [];
    });
    const begun = homes.filter(({ steps }) => find(map, steps[0] ?? ''));
    if (homes.length > 0) return begun.length > 0 ? begun : homes;
  }
  return [];
}

/** Returns the component's `config` if the key is a table of its server. That of TiFlash has another level, and is left out. */
function homeInSettings({ kind, path, schema }: SchemaContext, map: MapNode, pair: Pair): Home | undefined {
  const key = pair.key.text;
  const name = kind === 'TidbCluster' ? path.replace('spec.', '') : kind.replace(/Group$/, '').toLowerCase();
  const component = configComponents.find((one) => one === name && one !== 'tiflash');
  if (component === undefined || schema.fields?.config === undefined) return undefined;
  if (!configKeys(component).has(key) && !sectionsOf(component).has(key)) return undefined;
  const toml = asScalar(find(map, 'config')?.value);
  const value = effectiveJson(pair.value, undefined) ?? null;
  // Only a TidbCluster takes its settings as a map.
  const asMapEdits = kind === 'TidbCluster' ? movePair(map, pair, map, ['config']) : [];
  return {
    path: below(path, 'config'),
    edits: toml ? withRemoval(map, pair, setTomlValue(toml, key.split('.'), value)) : asMapEdits,
  };
}
