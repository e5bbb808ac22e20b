/**
 * Builds the related places and the fixes of a violation. A related place is another position that the finding points
 * to, with a short message. Most functions for fixes return a list of zero or one fix.
 */

import type { Edit, Fix, Related } from '../base/findings/finding';
import { type MessageArguments, message, type Template, tr } from '../base/messages/message';
import { setPath } from '../base/text/edit/edit';
import { removeBranch } from '../base/text/edit/remove-branch';
import type { MapNode, Place } from '../base/text/tree/node';
import { find } from '../base/text/tree/walk';
import type { RuleContext } from './context';

/** Returns a related place. Returns undefined if `at` is undefined, and the finding then leaves it out. */
export function related(
  at: Place | undefined,
  template: Template,
  args: MessageArguments = {},
): Related | undefined {
  return at && { at, message: message(template, args) };
}

/** The largest number of related places in one list. The finding's own message gives the total. */
const maxRelated = 8;

/** Returns the related places of the first few items. */
export function relatedForFirstFew<T>(
  items: readonly T[],
  relate: (item: T) => Related | undefined,
): Related[] {
  return items.slice(0, maxRelated).flatMap((item) => relate(item) ?? []);
}

/**
 * Returns a safe fix: one that changes only what the finding asks for, and needs no decision. Without edits, the list
 * is empty.
 */
export function safeFix(template: Template, args: MessageArguments, edits: readonly Edit[]): Fix[] {
  return edits.length === 0 ? [] : [{ title: message(template, args), safe: true, edits }];
}

/** Returns a fix that the user must choose, because it is one of several options. Without edits, the list is empty. */
export function choiceFix(template: Template, args: MessageArguments, edits: readonly Edit[]): Fix[] {
  return edits.length === 0 ? [] : [{ title: message(template, args), safe: false, edits }];
}

/** Returns a `choiceFix` whose edits are computed on demand, because they are too slow for every keystroke. */
export function deferredFix(
  template: Template,
  makeEdits: () => readonly Edit[],
  args: MessageArguments = {},
): Fix {
  let edits: readonly Edit[] | undefined;
  return {
    title: message(template, args),
    safe: false,
    isDeferred: true,
    get edits() {
      edits ??= makeEdits();
      return edits;
    },
  };
}

/** Returns a `deferredFix` that is not offered if it adds an error. It suits a guess, which the rest of the file may contradict. */
export function triedFix(
  { tryEdits }: RuleContext,
  template: Template,
  args: MessageArguments,
  edits: readonly Edit[] | (() => readonly Edit[]),
): Fix[] {
  if (typeof edits !== 'function' && edits.length === 0) return [];
  const tried = () => {
    const made = typeof edits === 'function' ? edits() : edits;
    return tryEdits === undefined || tryEdits(made) ? made : [];
  };
  return [deferredFix(template, tried, args)];
}

/** The most values that are offered as fixes of one finding. */
export const maxChoices = 5;

/**
 * Returns a fix that replaces the text at `at`. Pass `safeFix` as `makeFix` if `value` is the only possible correction.
 */
export function valueFix(at: Place, value: string, makeFix: typeof safeFix = choiceFix): Fix[] {
  return makeFix(tr('Change it to {value}'), { value }, [{ at, newText: value }]);
}

/** Returns a fix that removes a key from a map, if the map has it and can be edited. */
export function removalFix(map: MapNode, key: string): Fix[] {
  const pair = find(map, key);
  return pair === undefined ? [] : choiceFix(tr('Remove {key}'), { key }, removeBranch(map, pair));
}

/** Returns a fix that sets a value below a map, if the map can be edited. */
export function settingFix(map: MapNode, path: readonly string[], value: string | number): Fix[] {
  return choiceFix(tr('Set {key} to {value}'), { key: path.join('.'), value }, setPath(map, path, value));
}

/** Joins values as `z1, z2, z3`. A long list is cut off, with the number of omitted values. */
export function listed(values: readonly string[]): string {
  const maxListed = 6;
  const joined = values.slice(0, maxListed).join(', ');
  return values.length > maxListed ? `${joined}, … (+${values.length - maxListed})` : joined;
}
