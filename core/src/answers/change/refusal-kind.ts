import type { Template } from '../../base/messages/message';

/** Why a change is refused, and what to do instead. Both may name `{subject}`. */
export interface RefusalKind {
  readonly reason: Template;
  readonly instead: Template;
}
