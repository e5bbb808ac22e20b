/** Defines a shell function that printed commands can call. A body uses only POSIX sh and awk. */

import type { Language, Template } from '../../../base/messages/message';
import type { ClusterAccess } from '../action';

export interface ShellFunction {
  /** The description beside the function's name. */
  readonly about: Template;
  readonly body: (access: ClusterAccess, language: Language) => string[];
}

/** Functions by name. Callers come before their callees, so that one pass finds all that a command needs. */
export type ShellFunctions = Readonly<Record<string, ShellFunction>>;
