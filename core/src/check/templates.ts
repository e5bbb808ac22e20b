/** Recognizes the findings that are false alarms because the file still has template expressions or placeholders. */

import type { Finding } from '../base/findings/finding';
import type { MessageArguments } from '../base/messages/message';
import { absolute } from '../base/text/tree/place';
import { isAddressPlaceholder } from '../base/text/yaml/address-placeholder';
import { hasTemplateControlFlow, isTemplate } from '../base/text/yaml/templates';
import { templateIn } from '../workspace/unfilled';
import type { AnalysedFile } from '../workspace/workspace';

/** The codes of findings about duplicate or missing keys. They are unreliable if a template adds or removes lines. */
const keyPresenceCodes = new Set([
  'yaml/duplicate-key',
  'operator/required',
  'operator/replicas',
  'operator/storage-request',
  'tiup/missing-host',
]);

const placeholderCodes = new Set([
  'tiup/blank-address',
  'config/placeholder',
  'tiflash/s3-placeholder',
  'config/out-of-range',
]);

/**
 * Returns a predicate that is true if a finding depends on an unfilled value. The caller drops such findings: `{{ user
 * }}` is not an invalid name, and two `{{ host }}` need not be one machine.
 */
export function dependsOnTemplate(file: AnalysedFile): (finding: Finding) => boolean {
  if (templateIn(file) === undefined)
    return file.read.kind.startsWith('tiup') ? dependsOnPlaceholder : () => false;
  const { text } = file.parsed;
  const hasControlFlow = hasTemplateControlFlow(text);
  return ({ code, at, message }) => {
    if (hasControlFlow && keyPresenceCodes.has(code)) return true;
    if (code.startsWith('yaml/')) return false;
    const { from, to } = absolute(at);
    return isTemplate(text.slice(from, to)) || mentionsTemplateExpression(message.args);
  };
}

/**
 * Returns true if a finding is about a placeholder such as `<ip>`, which is not a real address. The exceptions are
 * the rules that report the placeholder itself, and a setting that refuses a wildcard such as `10.0.1.*`.
 */
function dependsOnPlaceholder({ code, at, message: { args } }: Finding): boolean {
  if (placeholderCodes.has(code)) return false;
  if (isAddressPlaceholder(at.block.text.slice(at.from, at.to))) return true;
  return Object.values(args).some(
    (value) => typeof value === 'string' && isAddressPlaceholder(value.replace(/:\d+$/, '')),
  );
}

/** Returns whether an argument of a message, or of a nested message, contains a template expression. */
function mentionsTemplateExpression(args: MessageArguments): boolean {
  return Object.values(args).some((value) =>
    typeof value === 'object' ? mentionsTemplateExpression(value.args) : isTemplate(String(value)),
  );
}
