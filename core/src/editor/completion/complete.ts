/** Computes the completions at a cursor in a TiUP topology or a TiDB Operator manifest. */

import { stringText } from '../../base/text/edit/render';
import { lineStart } from '../../base/text/yaml/lexical';
import { configHelp } from '../../input/config/help';
import type { ConfigComponent } from '../../input/schemas/config/catalogue';
import type { ServerSection } from '../../input/schemas/tiup/field';
import type { CursorContext } from '../context/context';
import { isOperatorsToBe, type ObjectHead, objectAt, operatorSpot } from '../context/operator-spot';
import { configRoot, keyOf, type Spot, tiupSpot } from '../context/spot';
import { configKeyOffers, labelMap } from './config-keys';
import { configValueOffers } from './config-values';
import { fieldValueOffers } from './field-values';
import { fieldOffers, metaOffers, sectionOffers } from './fields';
import { instanceOffers } from './instance-snippet';
import { type Completion, completionOf, distinct, type Offer } from './offer';
import { schemaKeyOffers, schemaValueOffers, topValueOffers } from './operator-offers';
import { sectionSnippets, specialInstances } from './section-snippets';

/** Returns the completions, the likeliest first. Their offsets count from the start of the file. */
export function topologyCompletions(context: CursorContext): Completion[] {
  const isTiUP = context.cluster?.kind.startsWith('tiup') === true;
  const head = isTiUP ? undefined : objectAt(context.text, context.cursor.from);
  const offers =
    head !== undefined && isOperatorsToBe(head) ? operatorOffers(context, head) : tiupOffers(context);
  const spot = insertionAt(context);
  return distinct(offers).map((offer) => placed(offer, context, spot));
}

function tiupOffers(context: CursorContext): Offer[] {
  const { cursor } = context;
  const isMeta = context.cluster?.kind === 'tiup-meta';
  const spot = tiupSpot(cursor.path, isMeta);
  if (spot === undefined || cursor.toml) return [];
  if (spot.kind === 'value' && cursor.side === 'value') {
    return fieldValueOffers(context, spot.section, spot.field, spot.server);
  }
  if (spot.kind === 'config') {
    return configOffers(context, spot.component, spot.key, configRoot(cursor.path, isMeta));
  }
  return cursor.side === 'key' ? keyOffers(context, spot) : [];
}

function keyOffers(context: CursorContext, spot: Spot): Offer[] {
  const { cursor } = context;
  switch (spot.kind) {
    case 'meta':
      return metaOffers(context);
    case 'top':
      return [...sectionOffers(context), ...(cursor.isFlow ? [] : sectionSnippets(context))];
    case 'instances':
      return cursor.isFlow ? [] : wholeInstances(context, spot.server, true);
    case 'fields': {
      const fields = fieldOffers(context, spot.section, spot.fields, spot.server);
      const { server } = spot;
      const isNew =
        server !== undefined && cursor.isItem && cursor.present.length === 0 && cursor.path.at(-1) === '[]';
      return isNew
        ? [...fields.slice(0, 1), ...wholeInstances(context, server, false), ...fields.slice(1)]
        : fields;
    }
    case 'value':
    case 'config':
      return [];
  }
}

function wholeInstances(context: CursorContext, server: ServerSection, dash: boolean): Offer[] {
  return [...instanceOffers(context, server, dash), ...specialInstances(context, server.name, dash)];
}

function operatorOffers(context: CursorContext, head: ObjectHead): Offer[] {
  const { cursor } = context;
  const spot = operatorSpot(cursor.path, head);
  if (spot?.kind === 'config') {
    return configOffers(context, spot.component, keyOf(cursor.path.slice(spot.root)), spot.root);
  }
  if (cursor.side === 'value' && cursor.path.length === 1) return topValueOffers(cursor.path[0] ?? '', head);
  if (spot === undefined || cursor.toml) return [];
  const isList = cursor.path.at(-1) === '[]' && spot.schema.fields === undefined;
  return cursor.side === 'value' || isList
    ? schemaValueOffers(context, spot.schema)
    : schemaKeyOffers(context, spot.schema);
}

function configOffers(
  context: CursorContext,
  component: ConfigComponent,
  key: string,
  root: number,
): Offer[] {
  const { cursor } = context;
  // A list item in a configuration is always a value, even if the cursor scan takes it for a key.
  const isItem = cursor.path.at(-1) === '[]';
  if (cursor.side === 'value' || isItem) return configValueOffers(context, component, key, root);
  const isLeaf = key !== '' && key !== labelMap(component) && configHelp(component, key, '') !== undefined;
  return isLeaf ? [] : configKeyOffers(context, component, key, root);
}

/** The whitespace to add before an inserted text (`gap`) and before each of its further lines (`indent`). */
interface Insertion {
  readonly gap: string;
  readonly indent: string;
}

function insertionAt({ cursor, text }: CursorContext): Insertion {
  const gap = /[:-]/.test(text.charAt(cursor.from - 1)) && cursor.quote === '' ? ' ' : '';
  // Editors already indent inserted lines like the line of the cursor, so add only the difference.
  const deeper = ' '.repeat(Math.max(0, cursor.from - lineStart(text, cursor.from) - cursor.column));
  return { gap, indent: deeper + gap };
}

/** Returns the completion that replaces the word at the cursor with an offer, written as YAML or TOML. */
function placed(offer: Offer, context: CursorContext, { gap, indent }: Insertion): Completion {
  const { cursor } = context;
  const text = gap + written(offer, context).replaceAll('\n', `\n${indent}`);
  return completionOf(
    { ...offer, text },
    { from: cursor.from, to: cursor.from + cursor.typed.length, end: cursor.to },
  );
}

function written({ kind, text, isString }: Offer, { cursor }: CursorContext): string {
  if (kind === 'key' && (cursor.quote !== '' || cursor.hasColon)) return text.replace(/:\n.*$/s, '');
  if (kind === 'snippet' || text.includes('\n')) return text;
  if (kind === 'key') {
    const separator = cursor.toml ? ' = ' : ': ';
    return cursor.toml && cursor.isFlow ? text : `${cursor.toml ? text : stringText(text)}${separator}`;
  }
  if (cursor.quote !== '' || isString !== true) return text;
  if (cursor.toml) return JSON.stringify(text);
  // A number with a unit, such as `4GiB`, needs no quotes in any YAML dialect.
  return /^\d+(?:\.\d+)?(?!e\d)[A-Za-z]+$/i.test(text) ? text : stringText(text);
}
