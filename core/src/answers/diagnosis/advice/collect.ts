/** Builds the commands with which a user dumps the state of a running cluster. */

/** A read-only command that dumps part of the state of a running cluster. */
import { atLeast } from '../../../base/facts/versions';
import { type Template, tr } from '../../../base/messages/message';
import { pdCtlOf } from '../../actions/pd-ctl';
import { shellWord } from '../../actions/shell';
import type { Subject } from './subject';

export interface DumpCommand {
  /** The name of the file inside the folder. */
  readonly file: string;
  readonly command: string;
  /** A command that fails if the file contains an error. pd-ctl itself exits with 0. */
  readonly check: string;
  /** A description of the dump's contents. */
  readonly about: Template;
}

const about = {
  store: tr('Stores: which ones are up, how full they are, their labels and weights.'),
  config: tr("PD's settings in force."),
  members: tr('PD members: their names and addresses.'),
  health: tr('Which PD members are alive.'),
  paused: tr('Schedulers that are paused.'),
  evict: tr('Stores whose leaders are evicted, if any.'),
  grant: tr('Stores that all leaders are moved to, if any.'),
  rules: tr('Placement rules, also those that SQL policies made.'),
  region: tr(
    'All Regions with their peers: about 0.5 KB each, 500 MB for a million. You can leave it out: answers then assume that the Regions are spread as PD balances them.',
  ),
};

/** Returns the dump commands in the order to run them. The Regions come last, because they take longest. */
export function dumpCommands(subject: Subject, folder: string): readonly DumpCommand[] {
  const pdCtl = pdCtlOf(subject);
  const dump = (file: string, command: string, template: Template, ...harmless: string[]): DumpCommand => {
    const path = shellWord(`${folder}/${file}`);
    const expected = shellWord([jsonLine, ...harmless].join('|'));
    return {
      file,
      // pd-ctl reads piped input as more arguments, and would consume the rest of a piped script.
      command: `${pdCtl(command)} </dev/null > ${path}`,
      check: `head -c 999 ${path} | grep -Eq ${expected} || { cat ${path} >&2; false; }`,
      about: template,
    };
  };
  // Rule bundles, `--state` and `--status` came with v5.0 (tools/pd-ctl/pdctl/command of tikv/pd).
  const isRecent = subject.version === '' || atLeast(subject.version, 'v5.0.0');
  const rules = `config placement-rules ${isRecent ? 'rule-bundle load --out=' : 'show'}`;
  return [
    dump('store.json', isRecent ? 'store --state Up,Offline,Tombstone' : 'store', about.store),
    dump('config.json', 'config show all', about.config),
    dump('members.json', 'member', about.members),
    dump('health.json', 'health', about.health),
    dump('rules.json', rules, about.rules, 'feature is disabled'),
    ...(isRecent
      ? [
          dump('paused-schedulers.json', 'scheduler show --status paused', about.paused, '^null'),
          dump('evict-leader.json', 'scheduler config evict-leader-scheduler', about.evict, '^.404'),
          dump('grant-leader.json', 'scheduler config grant-leader-scheduler', about.grant, '^.404'),
        ]
      : []),
    dump('region.json', 'region', about.region),
  ];
}

/** Matches the first line of a JSON reply. An error such as `[500] …` does not match. */
const jsonLine = '^[{]|^[[]]?$';
