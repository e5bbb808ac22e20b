import { atLeast, parseVersion } from '../../base/facts/versions';
import { tr } from '../../base/messages/message';
import { replaceWord } from '../../edits/label-edits';
import type { RunningStore } from '../../input/cluster/running';
import { choiceFix, related } from '../messages';
import type { Rule } from '../rule';
import { sectionKey } from '../settings';

export const driftVersion: Rule = {
  code: 'state/drift-version',
  severity: 'warning',
  title: tr('The stores run a newer version than the file says'),
  check: function* (cluster) {
    const { running, version: statedVersion } = cluster;
    if (
      running === undefined ||
      statedVersion.origin === 'default' ||
      parseVersion(statedVersion.value) === undefined
    )
      return;
    // The origin `state` means that the version came from the dump, so there is no file to correct.
    if (statedVersion.origin === 'state') return;
    const newerStore = [...running.storeOf.values()].find((store) => isNewer(store, statedVersion.value));
    if (newerStore === undefined) return;
    const runningVersion = `v${newerStore.version?.replace(/^v/, '')}`;
    // Replace only the version, because `statedVersion.at` may cover a whole comment that contains `version=…`.
    const edits =
      statedVersion.at === undefined
        ? []
        : [replaceWord(statedVersion.at, statedVersion.value, runningVersion)];
    yield {
      at: statedVersion.at ?? sectionKey(cluster, 'tikv'),
      template: tr(
        'The stores run {found}, and this says {version}. If the file is old, correct it; PD does not let a store be downgraded.',
      ),
      args: { found: runningVersion, version: statedVersion.value },
      fixes: choiceFix(tr('Change it to {version}'), { version: runningVersion }, edits),
      related: [related(newerStore.at, tr('Store {id} of PD.'), { id: newerStore.id })],
    };
  },
};

/** Returns true if the store runs a newer major or minor version than `statedText`. A different patch version is ignored. */
function isNewer({ version }: RunningStore, statedText: string): boolean {
  const [actual, stated] = [parseVersion(version ?? ''), parseVersion(statedText)];
  if (version === undefined || actual === undefined || stated === undefined) return false;
  return !atLeast(statedText, version) && (actual.major !== stated.major || actual.minor !== stated.minor);
}
