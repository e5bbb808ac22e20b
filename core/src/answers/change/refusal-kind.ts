/** Defines the wording of a refused change. */

import type { Template } from '../../base/messages/message';

/** The reason why a change is refused, and what to do instead. Both templates may use `{subject}`. */
export interface RefusalKind {
  readonly reason: Template;
  readonly instead: Template;
}
