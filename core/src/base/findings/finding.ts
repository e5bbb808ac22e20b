import type { Message } from '../messages/message';
import { type Arguments, message, type Template, tr } from '../messages/message';
import type { Edit, Place } from '../text/tree/node';

/** The severity of a finding. `rules/rule.ts` defines what each value means. */
export type Severity = 'error' | 'warning' | 'information' | 'hint';

export interface Related {
  readonly at: Place;
  readonly message: Message;
  /** True if the same finding also applies at this place. `message` is then the finding's message for this place. */
  readonly isRepeat?: true;
}

export type { Edit };

export interface Fix {
  readonly title: Message;
  /** True if the fix changes the cluster's behaviour only as the finding asks, or not at all. Fix-all applies safe fixes. */
  readonly safe: boolean;
  readonly edits: readonly Edit[];
  /** True if `edits` is computed on first access, so diagnostics omit it. A fix without edits is not offered. */
  readonly isDeferred?: true;
  /** Further places at which an editor offers the fix. They may be in another file. */
  readonly alsoAt?: readonly Place[];
}

export interface Finding {
  readonly code: string;
  readonly severity: Severity;
  readonly message: Message;
  /** The smallest token that contains the fault. */
  readonly at: Place;
  readonly related: readonly Related[];
  readonly fixes: readonly Fix[];
  /** Path of the value as TiDB Operator or the API server spells it. */
  readonly upstreamPath?: string;
  /** The names of the message's arguments that may differ between repeats of the finding. Copied from the rule. */
  readonly perPlace?: readonly string[];
  readonly topic?: string;
  readonly tags?: readonly ('deprecated' | 'unnecessary')[];
}

/** The optional parts of a finding. `args` fill its template. */
export interface Details extends Partial<Pick<Finding, 'related' | 'fixes' | 'upstreamPath' | 'topic'>> {
  readonly args?: Arguments;
}

/** Returns a finding. File readers use this function; rules return violations instead. */
export function newFinding(
  code: string,
  severity: Severity,
  { block, from, to }: Place,
  template: Template,
  { args, ...details }: Details = {},
): Finding {
  const at = { block, from, to };
  return { code, severity, message: message(template, args), at, related: [], fixes: [], ...details };
}

/** Returns a fix that replaces the text at one place. */
export function replacement(title: Message, safe: boolean, { block, from, to }: Place, newText: string): Fix {
  return { title, safe, edits: [{ at: { block, from, to }, newText }] };
}

/** Returns a fix that writes the text that was likely meant. */
export function fixTo(at: Place, text: string): Fix {
  return replacement(message(tr('Change to “{text}”'), { text }), false, at, text);
}
