/** Chooses the hover for an offset of a TiUP topology or a TiDB Operator object. */

import { formatIn, translate } from '../../base/messages/message';
import type { MapNode } from '../../base/text/tree/node';
import { asScalar, find } from '../../base/text/tree/walk';
import type { ConfigComponent } from '../../input/schemas/config/catalogue';
import { operatorMeaning } from '../../input/schemas/operator/meanings';
import { schemaRow } from '../../input/schemas/operator/schema';
import { labelMap } from '../completion/config-keys';
import { isOperators, type ObjectHead, operatorSpot } from '../context/operator-spot';
import { type PathAt, pathAt } from '../context/path-at';
import { configRoot, keyOf, tiupSpot } from '../context/spot';
import { configHover } from './config';
import type { HoverContext } from './context';
import { fieldHover, sectionHover } from './field';
import { messages } from './messages';
import { hostHover, labelKeyHover, labelValueHover, versionHover } from './names';

/** Returns the hover as paragraphs of Markdown. The list is empty if there is nothing to explain. */
export function topologyHover(context: HoverContext, offset: number): string[] {
  const at = pathAt(context.parsed, offset);
  if (at === undefined) return [];
  const object = operatorObject(at);
  if (object !== undefined) return operatorHover(context, at, object);
  return context.topology === undefined ? [] : tiupHover(context, at);
}

function tiupHover(context: HoverContext, at: PathAt): string[] {
  const isMeta = context.cluster?.kind === 'tiup-meta';
  const { path } = at;
  const spot = tiupSpot(path, isMeta);
  if (isMeta && path.length === 1) {
    const [key = ''] = path;
    return key === 'tidb_version' && at.scalar !== undefined
      ? versionHover(context, at.scalar.text)
      : sectionHover(context, key);
  }
  const root = configRoot(path, isMeta);
  if (spot?.kind === 'config' && path.length > root) return inConfig(context, at, spot.component, root);
  if (path.length === (isMeta ? 2 : 1)) return at.onKey ? sectionHover(context, path.at(-1) ?? '') : [];
  const above = tiupSpot(path.slice(0, -1), isMeta);
  if (above?.kind !== 'fields') return [];
  const field = above.fields.find(({ name }) => name === path.at(-1));
  if (field === undefined) return [];
  if (!at.onKey && at.scalar === undefined) return [];
  const isHost = field.name === 'host' || field.name === 'manage_host';
  if (isHost && at.scalar !== undefined) return hostHover(context, at.scalar.text);
  if (above.section === 'component_versions' && at.scalar !== undefined)
    return versionHover(context, at.scalar.text);
  return fieldHover(context, above.section, field, above.server === undefined ? undefined : at.maps.at(-1));
}

/** Returns the hover inside a component's configuration, which begins at index `root` of the path. */
function inConfig(context: HoverContext, at: PathAt, component: ConfigComponent, root: number): string[] {
  const { path, pair, scalar } = at;
  const key = keyOf(path.slice(root));
  const map = mapAt(at, root);
  if (map === undefined) return [];
  const labels = `${labelMap(component)}.`;
  const ofStores = component === 'tikv' || component === 'tiflash-learner';
  if (key.startsWith(labels)) {
    const name = key.slice(labels.length);
    return scalar === undefined || !ofStores
      ? labelKeyHover(context, name, ofStores)
      : labelValueHover(context, name, scalar.text);
  }
  const isLevel = component === 'pd' && /^replication\.(?:location-labels|isolation-level)$/.test(key);
  if (isLevel && scalar !== undefined) return labelKeyHover(context, scalar.text, true);
  return configHover(context, component, key, map, pair);
}

/** Returns the map that holds the key at index `step` of the path. List steps have no entry in `maps`. */
function mapAt({ path, maps }: PathAt, step: number): MapNode | undefined {
  return maps[path.slice(0, step).filter((name) => name !== '[]').length];
}

interface Object {
  readonly head: ObjectHead;
  /** The number of path steps before the object: 2 for an item of a `List`, and otherwise 0. */
  readonly depth: number;
}

function operatorObject({ maps, path }: PathAt): Object | undefined {
  const isListed = path[0] === 'items' && path[1] === '[]';
  const map = maps[isListed ? 1 : 0];
  const textOf = (key: string) => asScalar(find(map, key)?.value)?.text ?? '';
  const head = { apiVersion: textOf('apiVersion'), kind: textOf('kind') };
  return isOperators(head) ? { head, depth: isListed ? 2 : 0 } : undefined;
}

function operatorHover(context: HoverContext, at: PathAt, { head, depth }: Object): string[] {
  const { language } = context;
  const path = at.path.slice(depth);
  const spot = operatorSpot(path, head);
  if (spot?.kind === 'config' && path.length > spot.root) {
    return inConfig(context, at, spot.component, spot.root + depth);
  }
  const name = path.at(-1) ?? '';
  if (name === 'version' && at.scalar !== undefined) return versionHover(context, at.scalar.text);
  if (!at.onKey && at.scalar === undefined) return [];
  const meaning = translate(operatorMeaning(path), language);
  const format = formatIn(language);
  const above = operatorSpot(path.slice(0, -1), head);
  const row = above?.kind === 'schema' ? above.schema.fields?.[name] : undefined;
  const schema = row === undefined ? undefined : schemaRow(row);
  const isRequired = above?.kind === 'schema' && above.schema.required?.includes(name) === true;
  const hasDefault = schema?.default !== undefined && typeof schema.default !== 'object';
  const facts = [
    ...(schema?.type === undefined ? [] : [schema.type]),
    ...(isRequired ? [format(messages.required)] : []),
    ...(hasDefault ? [format(messages.fallback, { value: String(schema.default) })] : []),
  ];
  if (meaning === undefined && facts.length === 0) return [];
  const source = format(messages.operatorSource);
  const title = meaning === undefined ? `**${name}**` : `**${name}** — ${meaning}`;
  return [title, ...(facts.length === 0 ? [] : [facts.join(' · ')]), source];
}
