import type { Message } from '../messages/message';
import { type Arguments, message, type Template, tr } from '../messages/message';
import type { Edit, Place } from '../text/tree/node';

/** What each severity means is fixed: see `rules/rule.ts`. */
export type Severity = 'error' | 'warning' | 'information' | 'hint';

export interface Related {
  readonly at: Place;
  readonly message: Message;
  /** The same finding holds here too, and `message` is what it says of this place. */
  readonly isRepeat?: true;
}

export type { Edit };

export interface Fix {
  readonly title: Message;
  /** Cannot change what the cluster does, or only in the way that the finding asks for: fix-all takes it. */
  readonly safe: boolean;
  readonly edits: readonly Edit[];
  /** The edits are made when they are first read, so diagnostics do not carry them. Without any, it is not offered. */
  readonly isDeferred?: true;
  /** Where an editor offers it besides the finding, also in another file. */
  readonly alsoAt?: readonly Place[];
}

export interface Finding {
  readonly code: string;
  readonly severity: Severity;
  readonly message: Message;
  /** The smallest token that carries the fault. */
  readonly at: Place;
  readonly related: readonly Related[];
  readonly fixes: readonly Fix[];
  /** Path of the value as TiDB Operator or the API server spells it. */
  readonly upstreamPath?: string;
  /** The `perPlace` of its rule. */
  readonly perPlace?: readonly string[];
  readonly topic?: string;
  readonly tags?: readonly ('deprecated' | 'unnecessary')[];
}

/** The parts of a finding that most findings do without. `args` fill its template. */
export interface Details extends Partial<Pick<Finding, 'related' | 'fixes' | 'upstreamPath' | 'topic'>> {
  readonly args?: Arguments;
}

/** Returns a finding. Readers make theirs with it, while rules return violations. */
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
