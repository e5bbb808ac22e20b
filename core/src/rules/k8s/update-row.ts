import type { Severity } from '../../base/findings/finding';
import type { Template } from '../../base/messages/message';

/** What is told of an update, in both languages, with the manifests before it and after. */
export interface UpdateRow {
  readonly code: string;
  readonly severity?: Severity;
  readonly title: Template;
  readonly why: Template;
  readonly sources: readonly string[];
  readonly before: string;
  readonly bad: string;
  readonly good?: string;
}
