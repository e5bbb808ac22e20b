import type { Finding } from '../base/findings/finding';
import type { Arguments } from '../base/messages/message';
import { absolute } from '../base/text/tree/place';
import { isAddressPlaceholder } from '../base/text/yaml/blanks';
import { isGenerated, isTemplate } from '../base/text/yaml/templates';
import { templateIn } from '../workspace/unfilled';
import type { AnalysedFile } from '../workspace/workspace';

/** The codes about duplicate or missing keys, which cannot be judged if a template adds or removes lines. */
const ofPresence = new Set([
  'yaml/duplicate-key',
  'operator/required',
  'operator/replicas',
  'operator/storage-request',
  'tiup/missing-host',
]);

/**
 * Returns a test for findings that depend on values that a template engine fills in. These values are unknown, so
 * such findings are dropped: `{{ user }}` is not an invalid name, and two `{{ host }}` need not be one machine.
 */
export function dependsOnTemplate(file: AnalysedFile): (finding: Finding) => boolean {
  if (templateIn(file) === undefined) return file.read.kind.startsWith('tiup') ? dependsOnBlank : () => false;
  const { text } = file.parsed;
  const generated = isGenerated(text);
  return ({ code, at, message }) => {
    if (generated && ofPresence.has(code)) return true;
    if (code.startsWith('yaml/')) return false;
    const { from, to } = absolute(at);
    return isTemplate(text.slice(from, to)) || namesTemplate(message.args);
  };
}

/** Returns true if a finding is about a placeholder such as `<ip>`. Two equal placeholders are not one machine. */
function dependsOnBlank({ code, at, message: { args } }: Finding): boolean {
  if (code === 'tiup/blank-address') return false;
  if (isAddressPlaceholder(at.block.text.slice(at.from, at.to))) return true;
  return Object.values(args).some(
    (value) => typeof value === 'string' && isAddressPlaceholder(value.replace(/:\d+$/, '')),
  );
}

function namesTemplate(args: Arguments): boolean {
  return Object.values(args).some((value) =>
    typeof value === 'object' ? namesTemplate(value.args) : isTemplate(String(value)),
  );
}
