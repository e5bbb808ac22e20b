/** Checks that a name can be renamed everywhere. A partial rename would break the rules and policies that use it. */

import { syntaxFindings } from '../base/findings/syntax';
import { type Message, message, tr } from '../base/messages/message';
import { LineIndex } from '../base/text/tree/lines';
import { absolute } from '../base/text/tree/place';
import type { Cluster } from '../input/cluster/cluster';
import { labelWordsOf, type NameUse, nameWithin, sameName, toUse } from '../workspace/names';
import { sameFolder } from '../workspace/paths';
import type { AnalysedFile, Workspace } from '../workspace/workspace';

const messages = {
  fixed: tr(
    '“{name}” on line {line} of {path} cannot be renamed, because it is spelled differently there. Change that first.',
  ),
  reserved: tr('TiFlash sets the label “engine” and its values itself, and PD looks for these names.'),
  faulty: tr('{path} uses “{name}” and has errors, so that not every use can be found. Correct them first.'),
  whose: tr(
    '{path} uses “{name}” too, and it is not known for which cluster. Add a comment with base=FILE there, or keep only one topology in the folder.',
  ),
} as const;

/**
 * Returns the reason why a rename is refused, or undefined. `all` lists the name's uses in the cluster, including
 * `here`.
 */
export function renameRefusal(
  here: NameUse,
  all: readonly NameUse[],
  cluster: Cluster,
  { files, clusters }: Workspace,
): Message | undefined {
  const { name } = here;
  const ofTiFlash = here.kind === 'label-key' ? name : here.of;
  if (ofTiFlash?.toLowerCase() === 'engine') return message(messages.reserved);
  const fixed = all.find((use) => nameWithin(use) === undefined);
  if (fixed !== undefined) return message(messages.fixed, { name, ...placeOf(fixed, files) });
  if (here.kind !== 'label-key' && here.kind !== 'label-value') return undefined;
  const taken = new Set(clusters.flatMap(labelWordsOf).map(({ at }) => at));
  for (const file of files.filter(({ path }) => sameFolder(path, cluster.path))) {
    const words = file.read.rules?.words ?? file.read.sql?.words;
    if (words === undefined) continue;
    const { path } = file;
    const isOpen = words.some(
      (word) => !taken.has(word.at) && toUse(word).some((use) => sameName(use, here)),
    );
    if (isOpen) return message(messages.whose, { path, name });
    const places = words.map(({ at }) => absolute(at));
    if (hasErrors(file) && isElsewhere(name, file.parsed.text, places)) {
      return message(messages.faulty, { path, name });
    }
  }
  return undefined;
}

function placeOf({ at }: NameUse, files: readonly AnalysedFile[]): Message['args'] {
  const { path } = at.block;
  const text = files.find((file) => file.path === path)?.parsed.text ?? '';
  return { path, line: new LineIndex(text).position(absolute(at).from).line + 1 };
}

function hasErrors({ parsed, read }: AnalysedFile): boolean {
  return [...syntaxFindings(parsed), ...read.findings].some(({ severity }) => severity === 'error');
}

/** Returns true if the text contains the name as a whole word outside `places`. */
function isElsewhere(
  name: string,
  text: string,
  places: readonly { readonly from: number; readonly to: number }[],
): boolean {
  const word = /[\w.]/;
  for (let at = text.indexOf(name); at >= 0; at = text.indexOf(name, at + 1)) {
    const isWord = !word.test(text[at - 1] ?? '') && !word.test(text[at + name.length] ?? '');
    if (isWord && !places.some(({ from, to }) => from <= at && at < to)) return true;
  }
  return false;
}
