/** Defines findings, which are the problems that Regionwise reports in a file, and their fixes. */

import type { Message } from '../messages/message';
import { type MessageArguments, message, type Template, tr } from '../messages/message';
import type { Edit, Place } from '../text/tree/node';

/** The severity of a finding. `rules/rule.ts` defines what each value means. */
export type Severity = 'error' | 'warning' | 'information' | 'hint';

/** Another place that helps to understand a finding, such as the first occurrence of a duplicate key. */
export interface Related {
  readonly at: Place;
  readonly message: Message;
  /** True if the same finding also applies at this place. `message` is then the finding's message for this place. */
  readonly isRepeat?: true;
}

export type { Edit };

export interface Fix {
  readonly title: Message;
  /**
   * True if the fix changes the cluster's behaviour only as the finding asks, or not at all. The editor's "Fix all"
   * command applies only safe fixes.
   */
  readonly safe: boolean;
  readonly edits: readonly Edit[];
  /**
   * True if `edits` is a getter that computes them on first access. The editor's diagnostics then do not include the
   * edits. If the list turns out to be empty, the fix is not offered.
   */
  readonly isDeferred?: true;
  /** Further places at which an editor offers the fix. They may be in another file. */
  readonly alsoAt?: readonly Place[];
}

/** A location that only the user knows, and that an editor asks for. */
export interface UnknownPlace {
  /** The location label, such as `zone`. */
  readonly level: string;
  /** The address of the one machine to ask about. */
  readonly machine?: string | undefined;
  /** The role whose machines to ask about. Without this and `machine`, the question is about all machines. */
  readonly role?: 'pd' | 'tidb';
}

export interface Finding {
  readonly code: string;
  readonly severity: Severity;
  readonly message: Message;
  /** The smallest token that contains the fault. */
  readonly at: Place;
  readonly related: readonly Related[];
  readonly fixes: readonly Fix[];
  /** The findings that only follow from this slip, and are not reported beside it. */
  readonly replaces?: readonly Pick<Finding, 'code' | 'at'>[];
  /** The path of the manifest for which it was found, if that is a base or is rendered by an overlay. */
  readonly manifest?: string | undefined;
  /** Its place in the file that an overlay renders, once `at` is the place that the user wrote. */
  readonly renderedAt?: Place;
  /** Set if the user can end the finding by saying where machines are. */
  readonly unknownPlace?: UnknownPlace;
  /** The path of the faulty value, as TiDB Operator or the Kubernetes API server spells it in its own errors. */
  readonly upstreamPath?: string;
  /**
   * The names of the message's arguments that may differ from place to place. Findings that differ only in these
   * arguments count as repeats of one finding.
   */
  readonly varyingArgs?: readonly string[];
  /** A key for what the finding is about, usually its rule's code. The JSON result passes it on. */
  readonly topic?: string;
  /** The editor strikes through text that is `deprecated`, and fades text that is `unnecessary`. */
  readonly tags?: readonly ('deprecated' | 'unnecessary')[];
}

/** The optional parts of a finding. `args` are the arguments of its message. */
export interface Details extends Partial<Pick<Finding, 'related' | 'fixes' | 'upstreamPath' | 'topic'>> {
  readonly args?: MessageArguments;
}

/** Returns a finding. The code that reads files uses this function; rules return violations instead. */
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
