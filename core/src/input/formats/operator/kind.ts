/** Determines the kind of a TiDB Operator object, even if the kind is misspelt or half typed. */

import type { Finding } from '../../../base/findings/finding';
import { fixTo } from '../../../base/findings/finding';
import { nearest } from '../../../base/findings/nearest';
import type { MapNode, ParsedFile, YamlNode } from '../../../base/text/tree/node';
import { asMap, find, itemsAt, mapAt, scalarAt, textAt } from '../../../base/text/tree/walk';
import { kindsByGroup } from '../../schemas/operator/kinds';
import { components } from '../../schemas/operator/tidb-cluster';
import * as messages from './messages';
import { problem } from './problem';

/** Returns the objects of a document: the document itself, or the items of a `List`. */
export function objectsOf(root: YamlNode | undefined): MapNode[] {
  const map = asMap(root);
  if (map === undefined) return [];
  if (textAt(map, 'kind') !== 'List') return [map];
  const items = itemsAt(map, 'items');
  return items.flatMap((item) => asMap(item) ?? []);
}

/** Returns an object's kind. If its API group has no such kind, returns the only plausible kind, or '' if there is none. */
export function kindOf(map: MapNode): string {
  const known = unknownIn(map);
  if (known === undefined) return textAt(map, 'kind') ?? '';
  const spec = mapAt(map, 'spec');
  const meant = meantBy(textAt(map, 'kind') ?? '', known);
  if (known.includes('TidbCluster'))
    return meant.includes('TidbCluster') && hasPods(spec) ? 'TidbCluster' : '';
  const fitting = meant.filter((kind) => kind.endsWith('Group') === (find(spec, 'template') !== undefined));
  const [first = '', second] = fitting.toSorted((a, b) => a.length - b.length);
  return second?.length === first.length ? '' : first;
}

/** Returns whether a `spec` has components with `replicas`. Only a TidbCluster has those. */
function hasPods(spec: MapNode | undefined): boolean {
  return components.some(({ key }) => find(mapAt(spec, key), 'replicas') !== undefined);
}

/** Returns the kinds that start with `name`, or else the kind that is spelled most like it. */
function meantBy(name: string, known: readonly string[]): readonly string[] {
  const begun = known.filter((kind) => kind.toLowerCase().startsWith(name.toLowerCase()));
  if (begun.length > 0) return begun;
  const near = nearest(name, known);
  return near === undefined ? [] : [near];
}

/** Returns the kinds of an object's API group if the object's kind is not among them, and undefined otherwise. */
function unknownIn(map: MapNode): readonly string[] | undefined {
  const known = kindsByGroup.get(groupOf(map));
  if (known === undefined || scalarAt(map, 'kind')?.template) return undefined;
  return known.includes(textAt(map, 'kind') ?? '') ? undefined : known;
}

function groupOf(map: MapNode): string {
  const apiVersion = textAt(map, 'apiVersion') ?? '';
  return apiVersion.slice(0, Math.max(0, apiVersion.indexOf('/')));
}

/** An object whose kind does not exist in its TiDB Operator API group. */
export interface UnknownKind {
  readonly group: string;
  readonly finding: Finding;
}

export function unknownKinds(parsed: ParsedFile): UnknownKind[] {
  return parsed.documents.flatMap(({ root }) => objectsOf(root)).flatMap((map) => unknownKindOf(map) ?? []);
}

function unknownKindOf(map: MapNode): UnknownKind | undefined {
  const known = unknownIn(map);
  if (known === undefined) return undefined;
  const group = groupOf(map);
  const kind = textAt(map, 'kind') ?? '';
  const scalar = scalarAt(map, 'kind');
  const near = kindOf(map) || (kind === '' ? undefined : meantBy(kind, known)[0]);
  const args = { kind, group, near: near ?? '', known: known.join(', ') };
  const sentences = kind === '' ? messages.noKind : messages.unknownKind;
  const at = kind === '' ? (find(map, 'kind') ?? find(map, 'apiVersion'))?.key : scalar;
  const fixes = near === undefined || scalar === undefined || kind === '' ? [] : [fixTo(scalar, near)];
  const template = near === undefined ? sentences.unknown : sentences.nearest;
  return { group, finding: problem('operator/unknown-kind', at ?? map, template, args, 'kind', fixes) };
}
