import { sanitizeLine } from '../../base/messages/sanitize';

/** A comment of YAML. A text from outside cannot end it. */
export function commentLine(text: string): string {
  return `# ${sanitizeLine(text)}`;
}
