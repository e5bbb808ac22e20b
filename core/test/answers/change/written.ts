/** Plans for TiUP clusters as `writingRunbook` leaves them: proved, and not simulated. */

import { writingRunbook } from '#core/answers/change/plan';
import { rollbackResult } from '#core/answers/change/rollback/result';
import type { Runbook } from '#core/answers/change/runbook';
import { printedCommands } from '#core/answers/change/step-result';
import { type Message, message, render } from '#core/base/messages/message';
import { rendered, type Words } from '#core/base/messages/rendered';
import { toEnd } from '#core/base/steps';
import { runbookRequest, sidesOf } from '#core/commands/change';
import { type ChangeFiles, openProposal } from '#core/commands/open-proposal';
import { withDumps } from '../../dumps';

/** Texts by path. Those below `state/` are dumps. A single text is the topology. */
export type Files = string | Readonly<Record<string, string>>;

export function inputFiles(files: Files) {
  const texts = typeof files === 'string' ? { 'topology.yaml': files } : files;
  return withDumps(Object.entries(texts).map(([path, text]) => ({ path, text })));
}

/** Returns the proposal of some files, and its two sides. Throws if the files cannot be used. */
export function opened(files: ChangeFiles) {
  const proposal = openProposal(files, { language: 'en' });
  if (!proposal.ok) throw new Error(render(proposal.problem, 'en'));
  const sides = sidesOf(proposal.result);
  if (!sides.ok) throw new Error(render(sides.problem, 'en'));
  return { proposal: proposal.result, sides: sides.result };
}

/** Throws if the files cannot be used. */
export function runbookOf(today: Files, wanted: Files): Runbook {
  const { proposal, sides } = opened({ today: inputFiles(today), wanted: inputFiles(wanted) });
  return toEnd(writingRunbook(sides, runbookRequest(proposal, sides, 'en')));
}

export function commandsOf({ steps }: Runbook): string[] {
  return steps.flatMap(({ commands, access }) => printedCommands(commands, access));
}

/** The last step first. */
export function rollbackOf(book: Runbook): string[] {
  return rendered<Words[]>(
    rollbackResult(book).rollback.flatMap(({ commands }) => commands),
    'en',
  );
}

/** A plan as lines, without what all commands of a program share. Each line that is no command has a prefix. */
export function linesOf(book: Runbook): string[] {
  const text = (prefix: string) => (one: Message) => `${prefix}: ${render(one, 'en')}`;
  if (book.refusals.length > 0)
    return book.refusals.flatMap(({ reason, instead }) => [
      text('refused')(reason),
      text('instead')(instead),
    ]);
  return [
    ...book.steps.flatMap(({ kind, args, before = [], destroys, commands, access }) => [
      ...[...kind.before.map((one) => message(one, args)), ...before].map(text('before')),
      ...printedCommands(commands, access).map(shortened),
      text('until')(message(kind.waitFor, args)),
      ...destroys.map(text('destroys')),
    ]),
    ...book.risks.map(text('risk')),
    ...rollbackOf(book).map((command) => `rollback: ${shortened(command)}`),
    ...rollbackResult(book).noRollback.map(({ reason }) => `no rollback: ${render(reason, 'en')}`),
  ];
}

function shortened(command: string): string {
  return command
    .replace(/^pd /, 'pd-ctl ')
    .replace(/^tiup cluster (\S+) \S+/m, 'tiup $1')
    .replace(/^mysql .*? (?:-e|<<'EOF')\s/, 'sql ')
    .replace(/\s+/g, ' ');
}

export interface DumpedStore {
  readonly host: string;
  readonly labels: Readonly<Record<string, string>>;
  readonly state?: string;
  readonly port?: number;
  readonly version?: string;
  /** The time of day of its last heartbeat. */
  readonly heartbeat?: string;
}

/** `pd-ctl store`. Ids count from 1. */
export function storeDump(stores: readonly DumpedStore[]): string {
  return JSON.stringify({
    count: stores.length,
    stores: stores.map(({ host, labels, state = 'Up', port = 20160, version, heartbeat }, at) => ({
      store: {
        id: at + 1,
        address: `${host}:${port}`,
        labels: Object.entries(labels).map(([key, value]) => ({ key, value })),
        version,
        state_name: state,
      },
      status: {
        capacity: '500GiB',
        available: '450GiB',
        used_size: '50GiB',
        region_count: 500,
        last_heartbeat_ts: heartbeat && `2026-03-02T${heartbeat}:00Z`,
      },
    })),
  });
}

/** `pd-ctl health`. */
export function healthDump(hosts: readonly string[], dead: string): string {
  return JSON.stringify(
    hosts.map((host, at) => ({
      name: `pd-${host}-2379`,
      member_id: at + 1,
      client_urls: [`http://${host}:2379`],
      health: host !== dead,
    })),
  );
}

/** `pd-ctl config show all`, with some settings of replication. */
export function configDump(replication: object, schedule: object = {}): string {
  return JSON.stringify({
    schedule: { 'max-store-down-time': '30m0s', 'leader-schedule-limit': 4, ...schedule },
    replication: { 'max-replicas': 3, 'location-labels': 'zone,host', ...replication },
  });
}

/** A placement rule over all keys, for the stores of these zones. */
export function rule(id: string, count: number, zones: readonly string[] = [], role = 'voter', group = 'pd') {
  const constraints = zones.length === 0 ? [] : [{ key: 'zone', op: 'in', values: zones }];
  return {
    group_id: group,
    id,
    start_key: '',
    end_key: '',
    role,
    count,
    label_constraints: constraints,
    location_labels: ['zone', 'host'],
  };
}

export function bundle(rules: readonly ReturnType<typeof rule>[], index = 0) {
  return { group_id: rules[0]?.group_id, group_index: index, group_override: false, rules };
}
