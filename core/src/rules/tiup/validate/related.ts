import type { Related } from '../../../base/findings/finding';
import { type Arguments, message, type Template } from '../../../base/messages/message';
import type { Place } from '../../../base/text/tree/node';

/** Another place that a refusal speaks of. */
export function related(at: Place, template: Template, args: Arguments = {}): Related {
  return { at, message: message(template, args) };
}
