import type { Finding } from '../base/findings/finding';
import type { Arguments } from '../base/messages/message';
import { absolute } from '../base/text/tree/place';
import { isBlank } from '../base/text/yaml/blanks';
import { isGenerated, isTemplate } from '../base/text/yaml/templates';
import { templateIn } from '../workspace/unfilled';
import type { AnalysedFile } from '../workspace/workspace';

/** What lines that come and go leave open: whether a key is there twice, or at all. */
const ofPresence = new Set([
  'yaml/duplicate-key',
  'operator/required',
  'operator/replicas',
  'operator/storage-request',
  'tiup/missing-host',
]);

/**
 * Whether a finding of a file that is told to be a template rests on what the template engine fills in. That is
 * not known before the engine has run, so nothing is said about it: neither that `{{ user }}` is no name, nor
 * that two `{{ host }}` are one machine.
 */
export function restsOnTemplate(file: AnalysedFile): (finding: Finding) => boolean {
  if (templateIn(file) === undefined) return file.read.kind.startsWith('tiup') ? restsOnBlank : () => false;
  const { text } = file.parsed;
  const generated = isGenerated(text);
  return ({ code, at, message }) => {
    if (generated && ofPresence.has(code)) return true;
    if (code.startsWith('yaml/')) return false;
    const { from, to } = absolute(at);
    return isTemplate(text.slice(from, to)) || namesTemplate(message.args);
  };
}

/** Two `<ip>` are not one machine, and what is said of it would be about none. */
function restsOnBlank({ code, at, message: { args } }: Finding): boolean {
  if (code === 'tiup/blank-address') return false;
  if (isBlank(at.block.text.slice(at.from, at.to))) return true;
  return Object.values(args).some(
    (value) => typeof value === 'string' && isBlank(value.replace(/:\d+$/, '')),
  );
}

function namesTemplate(args: Arguments): boolean {
  return Object.values(args).some((value) =>
    typeof value === 'object' ? namesTemplate(value.args) : isTemplate(String(value)),
  );
}
