/** Lists everything that `survive` says in words. The verdict brings its own reason and cures as remarks. */

import { formatIn, message, type Template, tr } from '../../../base/messages/message';
import { abbreviatedList } from '../../../base/messages/name-lists';
import { listOf } from '../../../base/messages/punctuation';
import { calledAs, partName } from '../../../model/results/names';
import { hasUnreadFile } from '../../../model/results/outcome';
import type { SurviveResult } from '../../../model/results/results';
import { recoveryOf } from '../../../model/results/state';
import { isStrayReason, remarksOf } from '../../../model/results/statements/remark';
import type { Statement } from '../../summary';
import {
  commandForSameCluster,
  repairStatements,
  type SummaryOptions,
  statementsOf,
  stepStatements,
} from '../parts';
import { yearlyStatements } from '../yearly';
import type { LevelFailures } from './level';
import { linkStatements, linkSteps } from './links';

const messages = {
  down: tr('With {names} already down, the table shows what one more failure would do.'),
  waits: tr(
    'PD cannot rebuild the replicas of a lost {level} elsewhere, because no other store is allowed to take them.',
  ),
  larger: tr(
    'The cluster is not required to survive the loss of a {level}, so that row does not change the answer.',
  ),
  bringBack: tr('Bring back {names} before you stop any other node.'),
  simulate: tr('See what happens when {domain} fails.'),
  size: tr('Find out how many nodes the load needs.'),
  why: tr('Find out why PD cannot repair the loss of {domain}.'),
};

/** The reasons and the steps for a headline that is about the files or the present state, and not about a loss. */
const ofState = {
  unread: tr('The answer uses only the input that could be read, so any of its figures may be wrong.'),
  saveAgain: tr('Correct the files or save them again, and then repeat this command.'),
  undeployable: tr(
    'The figures below show what the cluster with its {stores} stores would survive if it could be deployed.',
  ),
  pods: tr(
    'A Pod stays Pending if no Node accepts it. The figures below show what the cluster would survive with all Pods running.',
  ),
  findPods: tr('Find out why no Node accepts those Pods.'),
  suspended: tr(
    'TiDB Operator deletes the Pods that are suspended. The figures below show what the cluster would survive with all Pods running.',
  ),
  resume: tr('To start the Pods again, remove suspendAction from the manifest.'),
};

const safetyStatus = { safe: 'ok', unsafe: 'failed', unknown: 'unknown' } as const;

export function surviveStatements(
  result: SurviveResult,
  levels: readonly LevelFailures[],
  options: SummaryOptions,
): Statement[] {
  const { outcome, safety, now, verdict, classes = [] } = result;
  const { status } = outcome;
  const remarks = remarksOf(outcome);
  const reasons = remarks.filter(({ part }) => part === 'reason');
  const ofPresent = stateStatements(result, options);
  // Every summary explains missing replicas, and has the step for them.
  const isAboutPresent = ofPresent.length > 0 || outcome.decidedBy === 'replicas';
  const isExplained = reasons.length > 0 || isAboutPresent || now !== undefined;
  // `--require` fails unless the answer is safe, so a screen must say why, also below a milder headline.
  const showsSafety =
    safety?.answer !== 'safe' && !(isExplained && (status === 'failed' || status === 'unknown'));
  const down = downNames(result);
  const reason = { part: 'reason', rank: 'main' } as const;
  const waiting = levels.filter(({ failures }) =>
    failures.some(
      (one) =>
        one.domains.length === 1 &&
        one.breaches.length === 0 &&
        one.healing.lacking === undefined &&
        recoveryOf(one) === 'missing',
    ),
  );
  const larger = status === 'ok' || status === 'warning' ? levels.find(({ one }) => one?.bad) : undefined;
  const isHarmless = outcome.conditions.every(
    ({ status, what }) => status === 'ok' || what === 'repair' || what === 'files',
  );
  return [
    ...reasons,
    ...ofPresent,
    ...statementsOf(
      { id: 'verdict', topic: 'quorums:all', ...reason },
      levels.length === 0 && !now && verdict,
    ),
    ...statementsOf(
      {
        id: 'safety',
        topic: 'require',
        part: showsSafety && isExplained ? 'also' : showsSafety ? 'reason' : 'why',
        rank: showsSafety ? 'vital' : 'detail',
        status: safety && safetyStatus[safety.answer],
      },
      safety?.sentence,
    ),
    // The sentence on safety names the nodes that are down too.
    ...statementsOf(
      { id: 'already-down', topic: 'states', part: 'why', rank: 'vital' },
      down && !now && !(safety && showsSafety) && message(messages.down, { names: down }),
    ),
    ...statementsOf(
      { id: 'larger-loss', topic: 'level:larger', part: 'why', rank: 'main' },
      larger && isHarmless && message(messages.larger, { level: larger.name }),
    ),
    ...statementsOf(
      {
        id: 'repair-waits',
        topic: 'repair:waits',
        part: 'why',
        rank: status === 'ok' || status === 'warning' ? 'main' : 'detail',
      },
      waiting.length > 0 &&
        message(messages.waits, {
          level: listOf(
            waiting.map(({ name }) => name),
            'or',
          ),
        }),
    ),
    ...yearlyStatements(result.yearly),
    ...classes.flatMap(({ levels: judged, verdict: text }, index) =>
      statementsOf(
        {
          id: 'unjudged-data',
          topic: `quorums:class-${index}`,
          part: 'also',
          rank: 'vital',
          status: 'unknown',
        },
        judged.length === 0 && text,
      ),
    ),
    ...linkStatements(result),
    ...repairStatements(result, status === 'failed' ? 'detail' : 'main'),
    ...statementsOf(
      { id: 'bring-back', topic: 'states', part: 'todo', rank: 'vital' },
      down && status === 'failed' && message(messages.bringBack, { names: down }),
    ),
    ...remarks.filter(({ part }) => part === 'todo'),
    ...(isAboutPresent ? [] : (linkSteps(result, options) ?? nextSteps(result, levels, options))),
  ];
}

function stateStatements(result: SurviveResult, options: SummaryOptions): Statement[] {
  const { status, decidedBy } = result.outcome;
  const said = (id: string, why: Template, todo?: Template, commands: string[] = []): Statement[] => [
    { id, topic: 'cause', part: 'reason', rank: 'main', text: message(why, { stores: result.stores }) },
    ...statementsOf(
      { id: `mend-${id}`, topic: 'cause', part: 'todo', rank: 'vital', step: { commands } },
      todo && message(todo),
    ),
  ];
  switch (decidedBy) {
    case 'files':
      if (remarksOf(result.outcome).some(isStrayReason)) return [];
      if (hasUnreadFile(result)) return said('unread', ofState.unread, ofState.saveAgain);
      return status === 'failed' ? said('undeployable', ofState.undeployable) : [];
    case 'patches':
      // The verdict has its own reason and advice.
      return [];
    case 'pods':
      return said('pending', ofState.pods, ofState.findPods, [
        commandForSameCluster(result, options, 'check'),
      ]);
    case 'suspended':
      return said('suspended', ofState.suspended, ofState.resume);
    default:
      return [];
  }
}

/** Names what `--down` names, and the nodes that a file shows as down. */
function downNames({ safety, down = [] }: SurviveResult) {
  const names = [...(safety?.down ?? []).map((path) => partName(path, { withLevel: true })), ...down];
  return names.length === 0 ? undefined : abbreviatedList(names);
}

/** Returns the next steps to suggest. The commands built here only read, so their effect on the cluster needs no check. */
function nextSteps(
  result: SurviveResult,
  levels: readonly LevelFailures[],
  options: SummaryOptions,
): Statement[] {
  const { outcome, safety, next } = result;
  const step = (command: 'simulate' | 'size' | 'why', path?: string, level?: LevelFailures) => {
    const failFlag = path === undefined ? [] : ['--fail', [...(safety?.down ?? []), path].join(',')];
    const domain = partName(calledAs(level?.name, path ?? ''), { withLevel: level?.name !== 'Pod' });
    const title = formatIn(options.language)(messages[command], { domain });
    return stepStatements(command, [
      { title, commands: [commandForSameCluster(result, options, command, ...failFlag)] },
    ]);
  };
  const ofFacts = stepStatements('add-facts', next);
  if (outcome.status === 'unknown' && next.length > 0) return ofFacts;
  // The verdict has the cure of a busy link, and no command adds to it.
  if (outcome.decidedBy === 'links') return ofFacts;
  const harmful = levels.find(({ one }) => one?.bad);
  if (harmful?.one !== undefined && outcome.status === 'failed') {
    // More nodes or larger disks cure an overload, and disks that are full without any failure.
    const needsNodes = harmful.one.state === 'overload' || outcome.decidedBy === 'load';
    return needsNodes ? step('size') : step('simulate', harmful.one.example.domains[0], harmful);
  }
  const unrepairable = levels[0]?.failures.find(
    ({ domains, healing, breaches }) =>
      domains.length === 1 && healing.outcome === 'blocked' && breaches.some(({ what }) => what === 'repair'),
  );
  if (unrepairable !== undefined) return step('why', unrepairable.domains[0], levels[0]);
  const coarsest = levels.at(-1);
  const path = coarsest?.one?.example.domains[0];
  return next.length > 0 || path === undefined ? ofFacts : step('simulate', path, coarsest);
}
