import { atLeast, parseVersion } from '../../base/facts/versions';
import { tr } from '../../base/messages/message';
import type { RunningStore } from '../../input/cluster/running';
import { replaceWord } from '../label-edits';
import { choiceFix, related } from '../messages';
import type { Rule } from '../rule';
import { sectionKey } from '../settings';

export const driftVersion: Rule = {
  code: 'state/drift-version',
  severity: 'warning',
  title: tr('The stores run a newer version than the file says'),
  check: function* (cluster) {
    const { running, version: said } = cluster;
    if (running === undefined || said.origin === 'default' || parseVersion(said.value) === undefined) return;
    // The version came from the dump, not from a file, and stores differ during an upgrade.
    if (said.origin === 'state') return;
    const newer = [...running.storeOf.values()].find((store) => isNewer(store, said.value));
    if (newer === undefined) return;
    const found = `v${newer.version?.replace(/^v/, '')}`;
    // Replace only the word, because the version may be inside a comment, after `version=`.
    const edits = said.at === undefined ? [] : [replaceWord(said.at, said.value, found)];
    yield {
      at: said.at ?? sectionKey(cluster, 'tikv'),
      template: tr(
        'The stores run {found}, and this says {version}. If the file is old, correct it; PD lets no store go back.',
      ),
      args: { found, version: said.value },
      fixes: choiceFix(tr('Change it to {version}'), { version: found }, edits),
      related: [related(newer.at, tr('Store {id} of PD.'), { id: newer.id })],
    };
  },
};

/** Returns true if the store runs a newer major or minor version. A different patch version is ignored. */
function isNewer({ version }: RunningStore, text: string): boolean {
  const [found, stated] = [parseVersion(version ?? ''), parseVersion(text)];
  if (version === undefined || found === undefined || stated === undefined) return false;
  return !atLeast(text, version) && (found.major !== stated.major || found.minor !== stated.minor);
}
