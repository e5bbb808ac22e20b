import type { Template } from '../messages/message';
import type { Severity } from './finding';

/** The description of a kind of finding. Its reason, examples and sources are on its page in `docs/rules`. */
export interface Described {
  readonly code: string;
  readonly severity: Severity;
  readonly title: Template;
}
