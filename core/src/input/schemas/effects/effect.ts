/** Defines what a setting, a field or a system variable bears on, and provides the functions that build such rows. */

import type { Template } from '../../../base/messages/message';
import type { ChangeRows } from '../changes/change-class';

/** What a value can change. `latency` also covers throttled requests, and `repair` every move of replicas. */
export type Aspect =
  | 'safety'
  | 'availability'
  | 'repair'
  | 'placement'
  | 'disk'
  | 'memory'
  | 'cpu'
  | 'latency'
  | 'traffic'
  | 'backup';

/** A stated value beside its default. Amounts are bytes, milliseconds or plain numbers, and 1 or 0 for a switch. */
export interface AgainstDefault {
  readonly text: string;
  readonly amount: number | undefined;
  /** The amount of the default. Undefined if it is unknown, or too close to `amount` to tell. */
  readonly usual: number | undefined;
  /** True if every server of the component has this value. */
  readonly isOnAll: boolean;
}

/** Returns true if a value that differs from the default makes things worse. */
export type IsWorse = (value: AgainstDefault) => boolean;

/** What no model counts of a key. */
export interface Uncounted {
  readonly aspects: readonly Aspect[];
  readonly isWorse: IsWorse;
  /** One sentence on the effect. It is true of every value, and a family of keys shares it. */
  readonly sentence: Template;
}

/** What a key bears on. It is inert if it has no counted and no uncounted aspect. */
export interface SettingEffect {
  readonly counted: readonly Aspect[];
  readonly uncounted?: Uncounted;
  /** The codes of the rules that report some of its values. An answer does not name such a value again. */
  readonly rules?: readonly string[];
  /** The default of a field, if `fieldDefault` has no other source for it. */
  readonly fallback?: string;
}

/** Rows of key patterns, as `change-class.ts` describes them. The first matching row wins. */
export type EffectRows = ChangeRows<SettingEffect>;

/** The row of a key that changes nothing that an answer is about, such as a port or the format of a log. */
export const inert: SettingEffect = { counted: [] };

/** Returns the row of a key whose effects a model counts. */
export function counted(...aspects: Aspect[]): SettingEffect {
  return { counted: aspects };
}

/** Returns the row of a key with effects that no model counts. */
export function uncounted(
  aspects: readonly Aspect[],
  isWorse: IsWorse,
  sentence: Template,
  more: Partial<Omit<SettingEffect, 'uncounted'>> = {},
): SettingEffect {
  return { counted: [], uncounted: { aspects, isWorse, sentence }, ...more };
}

const compared =
  (isWorse: (amount: number, usual: number) => boolean): IsWorse =>
  ({ amount, usual }) =>
    amount !== undefined && usual !== undefined && isWorse(amount, usual);

export const lower = compared((amount, usual) => amount < usual);
export const higher = compared((amount, usual) => amount > usual && usual > 0);
/** For a limit, of which 0 or less means that there is none. */
export const tighter = compared((amount, usual) => amount > 0 && (usual <= 0 || amount < usual));
export const looser = compared((amount, usual) => usual > 0 && (amount <= 0 || amount > usual));
export const on: IsWorse = ({ amount = 0 }) => amount > 0;
export const off: IsWorse = ({ amount }) => amount === 0;
export const offOnAll: IsWorse = (value) => value.isOnAll && off(value);
export const always: IsWorse = () => true;
/** For a trade-off, a matter of taste, or a small effect. */
export const never: IsWorse = () => false;

export function oneOf(...words: readonly string[]): IsWorse {
  return ({ text }) => words.includes(text.toLowerCase());
}
