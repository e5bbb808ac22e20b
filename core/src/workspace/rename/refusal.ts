/**
 * Checks that a name, such as a label key or value, can be renamed everywhere. A partial rename would break the
 * placement rules and policies that use it.
 */

import { syntaxFindings } from '../../base/findings/syntax';
import { type Message, message, tr } from '../../base/messages/message';
import { LineIndex } from '../../base/text/tree/lines';
import { absolute } from '../../base/text/tree/place';
import type { Cluster } from '../../input/cluster/cluster';
import type { LabelWord } from '../../input/cluster/placement';
import { labelWordsOf, type NameUse, nameWithin, sameName, toUse } from '../names';
import { sameFolder } from '../paths';
import type { AnalysedFile, Workspace } from '../workspace';

const messages = {
  spelledDifferently: tr(
    '“{name}” on line {line} of {path} cannot be renamed, because it is spelled differently there. Change that first.',
  ),
  reserved: tr('TiFlash sets the label “engine” and its values itself, and PD looks for these names.'),
  hasErrors: tr(
    '{path} uses “{name}” and has errors, so that not every use can be found. Correct them first.',
  ),
  unknownCluster: tr(
    '{path} uses “{name}” too, and it is not known for which cluster. Add a comment with base=FILE there, or keep only one topology in the folder.',
  ),
} as const;

/**
 * Returns the reason why a rename is refused, or undefined. `allUses` lists the name's uses in the cluster, including
 * `useAtCursor`.
 */
export function renameRefusal(
  useAtCursor: NameUse,
  allUses: readonly NameUse[],
  cluster: Cluster,
  { files, clusters }: Workspace,
): Message | undefined {
  const { name } = useAtCursor;
  // For a label value, `of` is its key.
  const labelKey = useAtCursor.kind === 'label-key' ? name : useAtCursor.of;
  if (labelKey?.toLowerCase() === 'engine') return message(messages.reserved);
  const differentlySpelled = allUses.find((use) => nameWithin(use) === undefined);
  if (differentlySpelled !== undefined)
    return message(messages.spelledDifferently, { name, ...pathAndLineOf(differentlySpelled, files) });
  if (useAtCursor.kind !== 'label-key' && useAtCursor.kind !== 'label-value') return undefined;
  // Check the files of rules and policies in the cluster's folder. Refuse if a file uses the name but belongs to no
  // cluster or to several topologies, or if it has errors that may hide a use. A "word" is one occurrence of a label
  // key or value in such a file.
  const wordsByCluster = clusters.map((one) => ({
    one,
    places: new Set(labelWordsOf(one).map(({ at }) => at)),
  }));
  const hasOneOwner = ({ at }: LabelWord) => {
    const owners = wordsByCluster.filter(({ places }) => places.has(at));
    return owners.length > 0 && owners.filter(({ one }) => one.base === undefined).length <= 1;
  };
  for (const file of files.filter(({ path }) => sameFolder(path, cluster.path))) {
    const words = file.read.rules?.words ?? file.read.sql?.words;
    if (words === undefined) continue;
    const { path } = file;
    const hasUseWithoutCluster = words.some(
      (word) => !hasOneOwner(word) && toUse(word).some((use) => sameName(use, useAtCursor)),
    );
    if (hasUseWithoutCluster) return message(messages.unknownCluster, { path, name });
    const wordRanges = words.map(({ at }) => absolute(at));
    if (hasErrors(file) && occursOutside(name, file.parsed.text, wordRanges)) {
      return message(messages.hasErrors, { path, name });
    }
  }
  return undefined;
}

function pathAndLineOf({ at }: NameUse, files: readonly AnalysedFile[]): Message['args'] {
  const { path } = at.block;
  const text = files.find((file) => file.path === path)?.parsed.text ?? '';
  return { path, line: new LineIndex(text).position(absolute(at).from).line + 1 };
}

function hasErrors({ parsed, read }: AnalysedFile): boolean {
  return [...syntaxFindings(parsed), ...read.findings].some(({ severity }) => severity === 'error');
}

/** Returns true if the text contains the name as a whole word outside `ranges`. */
function occursOutside(
  name: string,
  text: string,
  ranges: readonly { readonly from: number; readonly to: number }[],
): boolean {
  const nameCharacter = /[\w.]/;
  for (let index = text.indexOf(name); index >= 0; index = text.indexOf(name, index + 1)) {
    const isWholeWord =
      !nameCharacter.test(text[index - 1] ?? '') && !nameCharacter.test(text[index + name.length] ?? '');
    if (isWholeWord && !ranges.some(({ from, to }) => from <= index && index < to)) return true;
  }
  return false;
}
